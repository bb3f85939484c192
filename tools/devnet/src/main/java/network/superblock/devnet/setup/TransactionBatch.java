package network.superblock.devnet.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/** Mines the transactions of one key in one block, because each block takes seconds. */
final class TransactionBatch {

  private final NodeClient chain;
  private final DevKey from;
  private final long gas;
  private final List<Hash32> sent = new ArrayList<>();
  private long nonce;

  TransactionBatch(NodeClient chain, DevKey from, long gas) {
    this.chain = chain;
    this.from = from;
    this.gas = gas;
    this.nonce = chain.nextNonce(from.address());
  }

  void create(Bytes creation) {
    send(Optional.empty(), creation);
  }

  void call(Address contract, Bytes input) {
    send(Optional.of(contract), input);
  }

  boolean isEmpty() {
    return sent.isEmpty();
  }

  /**
   * Makes a block of what was sent.
   *
   * @throws network.superblock.contracts.node.NodeException if one of them failed
   */
  void mine() {
    if (isEmpty()) {
      return;
    }
    chain.call("anvil_mine", "0x1");
    sent.forEach(chain::awaitSuccess);
  }

  private void send(Optional<Address> to, Bytes data) {
    sent.add(chain.send(from.sign(chain.chain(), nonce, to, data, gas)));
    nonce++;
  }
}
