package network.superblock.devnet.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** Mines the transactions of one key in one block, because each block takes seconds. */
final class TransactionBatch {

  private final NodeClient chain;
  private final DevKey from;
  private final long gas;
  private final List<Bytes> signed = new ArrayList<>();
  private long nonce;

  TransactionBatch(NodeClient chain, DevKey from, long gas) {
    this.chain = chain;
    this.from = from;
    this.gas = gas;
    this.nonce = chain.nextNonce(from.address());
  }

  void create(Bytes creation) {
    add(Optional.empty(), creation);
  }

  void call(Address contract, Bytes input) {
    add(Optional.of(contract), input);
  }

  boolean isEmpty() {
    return signed.isEmpty();
  }

  /**
   * Sends the transactions, and mines them in one block.
   *
   * @throws network.superblock.contracts.node.NodeException if one of them failed
   */
  void mine() {
    if (isEmpty()) {
      return;
    }
    // A transaction can get stuck in anvil if it arrives while the previous nonce is being mined.
    // So send in reverse order: nothing can be mined until all have arrived.
    var sent = signed.reversed().stream().map(chain::send).toList().reversed();
    chain.call("anvil_mine", "0x1");
    sent.forEach(chain::awaitSuccess);
  }

  private void add(Optional<Address> to, Bytes data) {
    signed.add(from.sign(chain.chain(), nonce, to, data, gas));
    nonce++;
  }
}
