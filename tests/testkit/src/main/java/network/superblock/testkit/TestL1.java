package network.superblock.testkit;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.node.MinedTransaction;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.SigningKey;

/** A real L1 node with the rollup registry. It mines blocks only when the test asks. */
public final class TestL1 implements AutoCloseable {

  /** The key that deploys and owns the registry. Mailboxes must be configured with this owner. */
  public static final SigningKey OWNER_KEY = SigningKey.fromHex("ac".repeat(32));

  public static final Address OWNER = OWNER_KEY.address();

  // On the test L1, a block is final after two more blocks are built on it.
  private static final int TO_FINALITY = 2;

  private final EthereumNode node = EthereumNode.start(NodeOptions.l2(1));
  private final NodeClient rpc = new NodeClient(node.rpc());
  private final Address registry;

  private TestL1() {
    rpc.call("anvil_setBalance", OWNER.toString(), "0xde0b6b3a7640000");
    rpc.call("anvil_impersonateAccount", OWNER.toString());
    this.registry = deploy(RegistryContract.creation(OWNER));
  }

  /** Starts an L1 node and registers these keys and rollups in finalized blocks. */
  public static TestL1 start(List<PublisherKey> keys, List<RegisteredRollup> rollups) {
    var l1 = new TestL1();
    keys.forEach(key -> l1.callAsOwner(RegistryContract.addPublisherKey(key)));
    rollups.forEach(rollup -> l1.callAsOwner(RegistryContract.register(rollup)));
    l1.mine(TO_FINALITY);
    return l1;
  }

  public URI url() {
    return node.rpc();
  }

  public Address registry() {
    return registry;
  }

  /** Calls the registry as its owner, and mines a block. */
  public void callAsOwner(Bytes input) {
    callAsOwner(registry, input);
  }

  /** Calls a contract as the registry's owner, and mines a block. */
  public void callAsOwner(Address contract, Bytes input) {
    var _ = send(Optional.of(contract), input);
  }

  /** Deploys a contract as the registry's owner, and mines a block. */
  public Address deploy(Bytes creation) {
    return send(Optional.empty(), creation).created().orElseThrow();
  }

  public void mine(int blocks) {
    for (var block = 0; block < blocks; block++) {
      rpc.call("evm_mine");
    }
  }

  @Override
  public void close() {
    node.close();
  }

  private MinedTransaction send(Optional<Address> to, Bytes input) {
    var hash = rpc.sendAs(OWNER, to, input, 10_000_000);
    mine(1);
    return rpc.awaitSuccess(hash);
  }
}
