package network.superblock.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.contracts.ReserveContract;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.DevReserve;
import network.superblock.devnet.setup.EtherReserve;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainSetupIT {

  private static final Hash32 GENESIS = Hash32.fromHex("ab".repeat(32));

  /** The mailbox's address changes with its code. */
  @Test
  void theComposeFileNamesTheDevnetsMailbox() {
    assertThat(Path.of("../../deploy/compose/services.yml"))
        .content()
        .contains(ChainSetup.ON_ROLLUPS.mailbox().toString());
  }

  @Test
  void theComposeFileListsTheDevnetsReserves() {
    for (var rollup : List.of(Rollup.number(0), Rollup.number(1))) {
      for (var reserve : DevReserve.inGenesisOf(rollup, 2)) {
        assertThat(Path.of("../../deploy/compose/services.yml"))
            .content()
            .contains(
                "{ chain: %s, address: \"%s\" }".formatted(reserve.chain(), reserve.address()));
      }
    }
  }

  /** Anvil saves many whole states, so a state that grows with each block fills the disk. */
  @Test
  @Tag("acceptance")
  void emptyBlocksLeaveARollupsStateAsItIsEvenAfterARestart(@TempDir Path directory) {
    var rollup = Rollup.number(0);
    var options = NodeOptions.l2(rollup.chain().value()).keptIn(directory);
    var roots = new ArrayList<String>();
    for (var start = 0; start < 2; start++) {
      try (var node = EthereumNode.start(options)) {
        var l2 = new NodeClient(node.rpc());
        ChainSetup.prepareRollup(l2, rollup, 2, directory.resolve("state.json"));
        for (var block = 0; block < 2; block++) {
          l2.call("evm_mine");
          roots.add(
              l2.call("eth_getBlockByNumber", "latest", false).required("stateRoot").asString());
        }
      }
    }
    assertThat(roots).containsOnly(roots.getFirst());
  }

  @Test
  @Tag("acceptance")
  void putsTheContractsIntoTheRollupsGenesisAndTheRollupIntoTheRegistry() {
    var rollup = Rollup.number(0);
    try (var l1Node = EthereumNode.start(NodeOptions.l1(1337, Duration.ofSeconds(1)));
        var l2Node = EthereumNode.start(NodeOptions.l2(rollup.chain().value()))) {
      var l1 = new NodeClient(l1Node.rpc());
      var l2 = new NodeClient(l2Node.rpc());
      var onRollup = ChainSetup.prepareRollup(l2, rollup, NetworkFacts.MAX_CHAINS);
      assertThat(l2.height()).isZero();
      assertThat(l2.read(onRollup.mailbox(), MailboxContract.coordinator()))
          .isEqualTo(rollup.coordinator().address());
      assertThat(l2.codeAt(Multicall3.ADDRESS)).isEqualTo(Multicall3.code());
      assertThat(l2.codeAt(Create2Deployer.ADDRESS)).isEqualTo(Create2Deployer.CODE);
      assertThat(l2.codeAt(Permit2.ADDRESS).size()).isPositive();
      assertHasBackedReserves(l2, DevReserve.on(l2, rollup, NetworkFacts.MAX_CHAINS));

      var onL1 = ChainSetup.prepareL1(l1, GENESIS, new NetworkId("test"));
      var entry =
          ChainSetup.registration(
              rollup, RollupKind.STANDALONE, l2.genesis(), URI.create("http://first.invalid"));
      ChainSetup.register(l1, List.of(entry), Set.of());
      ChainSetup.prepareL1(l1, GENESIS, new NetworkId("test"));
      var sent = l1.nextNonce(Accounts.owner().address());
      ChainSetup.register(l1, List.of(entry), Set.of());
      assertThat(l1.nextNonce(Accounts.owner().address())).as("nothing to tell").isEqualTo(sent);
      assertThat(l1.read(onL1.registry(), RegistryContract.rollups()))
          .singleElement()
          .satisfies(known -> assertThat(known.chain()).isEqualTo(rollup.chain()))
          .extracting(RegisteredRollup::endpoint)
          .isEqualTo(entry.endpoint());

      assertThat(l1.read(onL1.registry(), RegistryContract.verificationWaived(rollup.chain())))
          .isTrue();

      var moved = URI.create("http://second.invalid");
      ChainSetup.register(
          l1,
          List.of(ChainSetup.registration(rollup, RollupKind.STANDALONE, entry.anchor(), moved)),
          Set.of());
      assertThat(l1.read(onL1.registry(), RegistryContract.rollups()))
          .singleElement()
          .extracting(RegisteredRollup::endpoint)
          .isEqualTo(moved.toString());
    }
  }

  private static void assertHasBackedReserves(NodeClient l2, List<DevReserve> reserves) {
    var bridge = BridgeContract.address(ChainSetup.ON_ROLLUPS.mailbox());
    assertThat(reserves).hasSize(14).first().returns(EtherReserve.ADDRESS, DevReserve::address);
    for (var reserve : reserves) {
      var stock = reserve.stock();
      assertThat(l2.read(reserve.address(), ReserveContract.stock()))
          .isEqualTo(new ReserveContract.Stock(stock, stock));
      assertThat(l2.read(reserve.wrapper(), TokenContract.totalSupply())).isEqualTo(stock);
      assertThat(l2.read(bridge, BridgeContract.locked(reserve.peer(), reserve.token())))
          .isEqualTo(stock);
    }
    assertThat(l2.balance(bridge).amount())
        .isEqualTo(reserves.getFirst().stock().multiply(BigInteger.valueOf(7)));
  }
}
