package network.superblock.acceptance.opstack;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.GreedyUser;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.infrastructure.ChainCopy;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.embedded.opstack.OpClientProgram;
import network.superblock.embedded.opstack.OpCluster;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Each test adds an OP rollup with a setup of its own, which trades with the anvil A. */
@WholeNetwork
@Tag("nightly")
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // Each test begins with addRollup.
class OpSetupsIT {
  private static final String OP_NODE = "superblock.sequencer.op-stack.op-node";

  private final List<ServiceSpec> sequencers = new ArrayList<>();
  private final List<XtRequest> sent = new ArrayList<>();
  private final List<URI> mempools = new ArrayList<>();
  private TestDevnet network;
  private Devnet devnet;
  private int rollups = 2;
  private int users;

  private Rollup rollup;
  private OpChain chain;
  private NodeClient client;

  private static final class Network extends TestDevnet {
    Network(Path data) {
      super(options(data).l1Interval(OpChain.L1_INTERVAL).distance(Duration.ofNanos(1)));
    }
  }

  @BeforeAll
  @Timeout(600)
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path data) {
    assumeTrue(OpPrograms.ofThisProcess().areInstalled(), "see CONTRIBUTING.md for the OP Stack");
    network = new Network(data);
    devnet = network.devnet();
  }

  @AfterEach
  @Timeout(600)
  void everyXtIsFinalAndL1GivesTheSameChain() {
    try {
      sent.forEach(xt -> network.finalized(xt.id()));
      assertThat(chain.isDerivedFromL1(client.blockAt(client.height()))).isTrue();
    } finally {
      sequencers.forEach(devnet.services()::stop);
      sequencers.clear();
      sent.clear();
      mempools.clear();
      chain.close();
    }
  }

  @AfterAll
  void stop() {
    if (network != null) {
      network.close();
    }
  }

  @Test
  void forksActivateWhileXtsRun() {
    var jovianAfter = Duration.ofSeconds(60);
    var karstAfter = jovianAfter.plusSeconds(20);
    var lagoonAfter = karstAfter.plusSeconds(10);
    addRollup(options ->
        options.jovianAfter(jovianAfter).karstAfter(karstAfter).lagoonAfter(lagoonAfter));
    sequenceAlone();
    var fork = client.timestampOf(0).plus(jovianAfter);

    assertThat(client.timestampOf(awaitMined(submit()))).isBefore(fork);
    Await.within(LIMIT)
        .until(() ->
            client
                .timestampOf(awaitMined(submit()))
                .isAfter(client.timestampOf(0).plus(lagoonAfter)));

    var progress = new RunningService(sequencers.getFirst().http()).health("progress");
    assertThat(progress.toString().contains("is op-geth, and Lagoon needs op-reth"))
        .as("the warning that doctor shows, in %s", progress)
        .isEqualTo(chain.program() == OpClientProgram.OP_GETH);
  }

  @Test
  void theLargestBlocksOfTheHighestGasLimitCutNothingOff() {
    addRollup(options -> options.gasLimit(BlockLimits.MAX_GAS_LIMIT));
    sequenceAlone();
    var sender = Accounts.user(Accounts.USERS - 1);
    var payee = Optional.of(Accounts.owner().address());
    var zeros = Bytes.of(new byte[128_000]);
    var nonce = client.nextNonce(sender.address());
    var large =
        LongStream.range(nonce, nonce + 120)
            .mapToObj(it -> sender.sign(client.chain(), it, payee, zeros, 1_301_000))
            .toList();

    // All wait in the mempool for one block, which no throttle limits.
    chain.batcher().stop();
    client.call("miner_setMaxDASize", "0x0", "0x0");
    chain.node().process().stop();
    var hashes = large.stream().map(client::send).toList();
    chain.node().process().start();
    var blocks =
        hashes.stream()
            .collect(
                Collectors.groupingBy(
                    hash -> client.awaitSuccess(hash).height(), Collectors.counting()));
    chain.batcher().start();

    System.out.println("The large transactions, by block: " + blocks);
    assertThat(Collections.max(blocks.values()))
        .as("more than a dry run can send")
        .isGreaterThan(17);
    awaitMined(submit());
  }

  @Test
  void theBatcherIsDownUntilTheSequencingWindowEnds() {
    addRollup(options -> options.sequencingWindow(12));
    sequenceAlone();
    network.finalized(submit().id());
    chain.batcher().stop();
    var xt = submit();
    var height = awaitMined(xt);
    var replaced = client.blockAt(height);

    Await.within(LIMIT)
        .alias("op-node replaces the xT's block")
        .ignoreExceptions()
        .until(() -> !client.blockAt(height).equals(replaced));
    chain.batcher().start();

    awaitMined(xt);
  }

  @Test
  void opConductorChangesTheLeaderWhileAVoteIsOpenAndWhileAnXtIsOwed() {
    addRollup(options -> options);
    var members = new ArrayList<OpCluster.Sequencer>();
    members.add(new OpCluster.Sequencer(chain.client(), devnet.plan().proxy(rollup).http()));
    sequencers.set(0, sequencers.getFirst().with(OP_NODE, members.getFirst().node().http()));
    members.add(addMember("second"));
    members.add(addMember("third"));
    devnet.services().launch(sequencers);
    var cluster = OpCluster.start(chain, members);
    var all = cluster.members();
    awaitMined(submit());

    // The first leader does not read the decision on its vote.
    devnet
        .infrastructure()
        .ownStores()
        .withoutDecisions(
            rollup.chain(),
            () -> {
              network.waitFor(submit().id(), COMMITTED);
              cluster.transferLead(all.get(0), all.get(1));
            });
    awaitMined(sent.getLast());

    network.waitFor(submit().id(), COMMITTED);
    cluster.transferLead(all.get(1), all.get(2));
    awaitMined(sent.getLast());

    for (var member : sequencers) {
      var service = new RunningService(member.http());
      Await.within(TestDevnet.LIMIT)
          .untilAsserted(() -> assertThat(service.health("progress").reason()).isEmpty());
    }
  }

  private void addRollup(UnaryOperator<OpChainOptions> rules) {
    rollup = Rollup.number(rollups++);
    var options = OpChainOptions.of(rollup.chain().value()).with(GenesisState.of(rollup));
    var node = devnet.chains().startOpRollup(rollup, rules.apply(options));
    chain = devnet.chains().opChain(rollup).orElseThrow();
    client = new NodeClient(node.node().rpc());
    mempools.add(node.node().rpc());
    sequencers.add(devnet.plan().sequencer(node));
    var endpoint = sequencers.getFirst().http();
    ChainSetup.register(
        network.l1(),
        List.of(
            ChainSetup.registration(
                rollup, RollupKind.OP_STACK, client.blockAt(client.height()), endpoint)),
        Set.of());
  }

  private void sequenceAlone() {
    devnet.services().launch(sequencers);
    chain.sequence(devnet.plan().proxy(rollup).http());
    devnet.services().awaitInSync(sequencers);
  }

  /** Plans one more sequencer with the same keys, on a client of its own. */
  private OpCluster.Sequencer addMember(String name) {
    Geth geth = chain.startClient(name, Port.FREE, Port.FREE);
    ChainCopy.copy(chain.client(), geth);
    mempools.add(geth.node().rpc());
    var first = sequencers.getFirst();
    var http = Port.findFree();
    var proxy = Port.findFree();
    var member = new OpCluster.Sequencer(geth, proxy.http());
    sequencers.add(
        new ServiceSpec(first.label() + "-" + name, first.program(), http, first.settings())
            .with("server.port", http.number())
            .with("superblock.sequencer.node", geth.node().rpc())
            .with("superblock.sequencer.engine", geth.engine())
            .with("superblock.sequencer.data-dir", chain.directory().resolve(name + "-sequencer"))
            .with(OP_NODE, member.node().http())
            .with("superblock.sequencer.op-stack.port", proxy.number()));
    return member;
  }

  private XtRequest submit() {
    var ofA = Optional.ofNullable(devnet.endpoints().sequencers().get(A)).orElseThrow();
    var demos =
        new Demos(Map.of(A, ofA, rollup.chain(), sequencers.getFirst().http()), new SecureRandom());
    var user = Accounts.user(users++ % (Accounts.USERS - 1));
    var xt = demos.sign(Demo.PINGPONG, user, A, rollup.chain());
    network.submitOnceItsRollupsAreKnown(xt);
    GreedyUser.offerNoncesAfterTheCommit(
        network, xt, Map.of(rollup.chain(), List.copyOf(mempools)));
    sent.add(xt);
    return xt;
  }

  /** Returns the number of the block in which the OP rollup's leg has succeeded. */
  private long awaitMined(XtRequest xt) {
    var leg = OpDevnet.hashOf(xt.transactionsOn(rollup.chain()).getFirst());
    Await.within(LIMIT)
        .untilAsserted(() ->
            assertThat(client.blockOf(leg))
                .as(() -> network.report(xt.id()).toString())
                .isPresent());
    return client.awaitSuccess(leg).height();
  }
}
