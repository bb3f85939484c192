package network.superblock.clients.l1;

import java.util.List;
import java.util.Optional;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;

/** An L1 with a registry, whose blocks a test mines by hand; two blocks later they are final. */
public final class L1Chain {

  public static final Address OWNER = Address.fromHex("0x" + "ac".repeat(20));

  private final NodeClient rpc;
  private final Address registry;

  public L1Chain(EthereumNode node) {
    this.rpc = new NodeClient(node.rpc());
    rpc.call("anvil_setBalance", OWNER.toString(), "0xde0b6b3a7640000");
    rpc.call("anvil_impersonateAccount", OWNER.toString());
    this.registry = deploy(RegistryContract.creation(OWNER));
  }

  Address deploy(Bytes creation) {
    return send(Optional.empty(), creation).created().orElseThrow();
  }

  public Address registry() {
    return registry;
  }

  /** Sends the owner's transaction and mines it. */
  public void own(Bytes input) {
    send(Optional.of(registry), input);
  }

  public void mine(int blocks) {
    for (var i = 0; i < blocks; i++) {
      rpc.call("evm_mine");
    }
  }

  /** Replaces the last blocks by empty ones; what they held is forgotten. */
  void reorg(int depth) {
    rpc.call("anvil_reorg", depth, List.of());
  }

  private MinedTransaction send(Optional<Address> to, Bytes input) {
    var hash = rpc.sendAs(OWNER, to, input, 10_000_000);
    mine(1);
    return rpc.awaitSuccess(hash);
  }
}
