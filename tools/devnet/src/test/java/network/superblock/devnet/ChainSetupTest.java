package network.superblock.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.Create2Deployer;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.Multicall3;
import network.superblock.contracts.Permit2;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.devnet.chain.ChainClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainSetupTest {

  private static final Hash32 GENESIS = Hash32.fromHex("ab".repeat(32));

  /** The mailbox's address changes with its code. */
  @Test
  void theComposeFileNamesTheDevnetsMailbox() {
    assertThat(Path.of("../../deploy/compose/services.yml"))
        .content()
        .contains(ChainSetup.ON_ROLLUPS.mailbox().toString());
  }

  /** Anvil saves many whole states, so a state that grows with each block fills the disk. */
  @Test
  void emptyBlocksLeaveARollupsStateAsItIsEvenAfterARestart(@TempDir Path directory) {
    var rollup = Rollup.number(0);
    var options = NodeOptions.l2(rollup.chain().value()).keptIn(directory);
    var roots = new ArrayList<String>();
    for (var start = 0; start < 2; start++) {
      try (var node = EthereumNode.start(options)) {
        var l2 = new ChainClient(node.rpc(), rollup.chain().value());
        ChainSetup.prepareRollup(l2, rollup, directory.resolve("state.json"));
        for (var block = 0; block < 2; block++) {
          l2.control("evm_mine");
          roots.add(
              l2.control("eth_getBlockByNumber", "latest", false).required("stateRoot").asString());
        }
      }
    }
    assertThat(roots).containsOnly(roots.getFirst());
  }

  @Test
  void putsTheContractsIntoTheRollupsGenesisAndTheRollupIntoTheRegistry() {
    var rollup = Rollup.number(0);
    try (var l1Node = EthereumNode.start(NodeOptions.l1(1337, Duration.ofSeconds(1)));
        var l2Node = EthereumNode.start(NodeOptions.l2(rollup.chain().value()))) {
      var l1 = new ChainClient(l1Node.rpc(), 1337);
      var l2 = new ChainClient(l2Node.rpc(), rollup.chain().value());
      var onRollup = ChainSetup.prepareRollup(l2, rollup);
      assertThat(l2.blockNumber()).isZero();
      assertThat(l2.call(onRollup.mailbox(), MailboxContract.coordinator()))
          .isEqualTo(rollup.coordinator().address());
      assertThat(l2.codeAt(Multicall3.ADDRESS)).isEqualTo(Multicall3.code());
      assertThat(l2.codeAt(Create2Deployer.ADDRESS)).isEqualTo(Create2Deployer.CODE);
      assertThat(l2.codeAt(Permit2.ADDRESS).size()).isPositive();

      var onL1 = ChainSetup.prepareL1(l1, GENESIS, new NetworkId("test"));
      var entry =
          ChainSetup.registration(
              rollup, RollupKind.OWN_CLOCK, l2.genesis(), URI.create("http://first.invalid"));
      ChainSetup.register(l1, List.of(entry));
      ChainSetup.prepareL1(l1, GENESIS, new NetworkId("test"));
      var sent = l1.nonceOf(Accounts.owner().address());
      ChainSetup.register(l1, List.of(entry));
      assertThat(l1.nonceOf(Accounts.owner().address())).as("nothing to tell").isEqualTo(sent);
      assertThat(l1.call(onL1.registry(), RegistryContract.rollups()))
          .singleElement()
          .satisfies(known -> assertThat(known.chain()).isEqualTo(rollup.chain()))
          .extracting(RegisteredRollup::endpoint)
          .isEqualTo(entry.endpoint());

      var moved = URI.create("http://second.invalid");
      ChainSetup.register(
          l1,
          List.of(ChainSetup.registration(rollup, RollupKind.OWN_CLOCK, entry.anchor(), moved)));
      assertThat(l1.call(onL1.registry(), RegistryContract.rollups()))
          .singleElement()
          .extracting(RegisteredRollup::endpoint)
          .isEqualTo(moved.toString());
    }
  }
}
