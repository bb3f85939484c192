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

/** A real L1 with the rollup registry, whose blocks are made by the test alone. */
public final class TestL1 implements AutoCloseable {

  /** Deploys and owns the registry, so it is also the owner that a mailbox must name. */
  public static final SigningKey OWNER_KEY = SigningKey.fromHex("ac".repeat(32));

  public static final Address OWNER = OWNER_KEY.address();

  // A block is final when two stand on it.
  private static final int TO_FINALITY = 2;

  private final EthereumNode node = EthereumNode.start(NodeOptions.l2(1));
  private final NodeClient rpc = new NodeClient(node.rpc());
  private final Address registry;

  private TestL1() {
    rpc.call("anvil_setBalance", OWNER.toString(), "0xde0b6b3a7640000");
    rpc.call("anvil_impersonateAccount", OWNER.toString());
    this.registry = deploy(RegistryContract.creation(OWNER));
  }

  /** Starts one whose registry names these keys and rollups in a final block. */
  public static TestL1 start(List<PublisherKey> keys, List<RegisteredRollup> rollups) {
    var l1 = new TestL1();
    keys.forEach(key -> l1.own(RegistryContract.addPublisherKey(key)));
    rollups.forEach(rollup -> l1.own(RegistryContract.register(rollup)));
    l1.mine(TO_FINALITY);
    return l1;
  }

  public URI url() {
    return node.rpc();
  }

  public Address registry() {
    return registry;
  }

  /** Has the owner call the registry, in a block of its own. */
  public void own(Bytes input) {
    own(registry, input);
  }

  /** Has the owner call a contract, in a block of its own. */
  public void own(Address contract, Bytes input) {
    var _ = send(Optional.of(contract), input);
  }

  /** Has the owner create a contract, in a block of its own. */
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
