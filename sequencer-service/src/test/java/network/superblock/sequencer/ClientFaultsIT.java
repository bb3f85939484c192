package network.superblock.sequencer;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Sender;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.Leg;
import network.superblock.sequencer.domain.client.TopXt;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A fault of the rollup's own client gives a clear message, and the rollup goes on afterwards. */
@Timeout(300)
@Tag("acceptance")
class ClientFaultsIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();

  private ScriptedPublisher inRealTime() {
    return ScriptedPublisher.start(network.inRealTime(ScriptedPublisher.longSlots()));
  }

  @Test
  void raisesAnAlarmWhenTheCoordinatorHasNoFunds() {
    var publisher = inRealTime();
    var unfunded = Map.of("superblock.sequencer.coordinator-key", "11".repeat(32));
    try (var rollup = TestRollup.onGeth(71_061);
        var sequencer = RunningSequencer.start(network, rollup, unfunded)) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var xt = PingPongXts.next(rollup);
      var vote = publisher.vote(publisher.start(xt), VoteNumber.NONE.next());
      publisher.abort(xt, vote.instance());

      assertThat(vote.ballot())
          .isInstanceOfSatisfying(
              Ballot.Abort.class,
              abort ->
                  assertThat(abort.refusal().cause())
                      .isEqualTo(VoteRefusal.Cause.NODE_UNAVAILABLE));
      awaitAlarm(sequencer, "have funds?");
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  @Test
  @Tag("nightly")
  void raisesAnAlarmWhenTheClientStandsStill() {
    var publisher = inRealTime();
    try (var rollup = TestRollup.onGeth(71_062);
        var sequencer =
            RunningSequencer.start(
                network, rollup, Map.of("superblock.sequencer.node-timeout", "2s"))) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      var metrics = new RecordedMetrics(List.of(sequencer.base()), TIMEOUT);
      metrics.scrape(1);
      rollup.process().pause();
      awaitAlarm(sequencer, "does not respond");
      rollup.process().resume();

      rollup.awaitBlocks(2);
      publisher.assertLogAndChainAgree(rollup);
      // The largest delay stays this high if the client stalls again and again.
      RecordedMetrics.assertRaises("BlocksLate", sequencer.base());

      // A stall causes a fallback only if it hits a block's build, and not its adoption.
      await()
          .atMost(TIMEOUT)
          .until(() -> {
            rollup.process().pause();
            Thread.sleep(2_000);
            rollup.process().resume();
            return sequencer.hasFallenBack();
          });
      metrics.scrapeAndHold();
      metrics.expectFired("BlocksFallBack");
      metrics.verify();
    }
  }

  @Test
  void raisesAnAlarmWhenTheClientRefusesItsSecret(@TempDir Path folder) throws IOException {
    network.inRealTime(ScriptedPublisher.longSlots());
    var secret = Map.of("superblock.sequencer.jwt-secret-file", otherSecret(folder));
    try (var rollup = TestRollup.onGeth(71_064);
        var sequencer = RunningSequencer.start(network, rollup, secret)) {
      awaitAlarm(sequencer, "refuses our token", "--authrpc.jwtsecret");
    }
  }

  @Test
  void raisesAnAlarmWhenTheClientRunsAnotherChain() {
    var other = new Sender.Sequencer(new ChainId(71_066));
    var identity =
        Map.of(
            "superblock.identity.sender",
            other.id(),
            "superblock.identity.key",
            TestNetwork.keyOf(other).exportHex());
    try (var rollup = TestRollup.onAnvil(71_065, network.clock());
        var sequencer = RunningSequencer.start(network, rollup, identity)) {
      awaitAlarm(sequencer, "runs chain 71065, not 71066", "check its address");
    }
  }

  /** An anvil stands in for a geth without {@code testing_buildBlockV1}. */
  @Test
  void raisesAnAlarmWhenTheClientCannotBuildBlocks(@TempDir Path folder) throws IOException {
    try (var rollup = TestRollup.onAnvil(71_067, network.clock())) {
      var asGeth =
          Map.of(
              "superblock.sequencer.engine",
              rollup.process().rpc(),
              "superblock.sequencer.jwt-secret-file",
              otherSecret(folder));
      try (var sequencer = RunningSequencer.start(network, rollup, asGeth)) {
        sequencer.awaitHead(network.clock());
        network.clock().advance(Duration.ofSeconds(1));
        awaitAlarm(sequencer, "lacks a method", "--http.api eth,debug,txpool,testing");
      }
    }
  }

  @Test
  void saysThatItsBlocksAreNotAcceptedAndThenThatTheyStandStill() {
    try (var rollup = TestRollup.onAnvil(71_068, network.clock());
        var sequencer = RunningSequencer.start(network, rollup)) {
      sequencer.makeBlocks(network.clock(), 1);
      assertNoProgress(sequencer, "takes no xT");
      sequencer.awaitReady();
      assertThat(sequencer.service().health("liveness").isUp()).isTrue();

      sequencer.makeBlocks(network.clock(), 11);
      assertNoProgress(sequencer, "last 12 blocks are not accepted");
      assertThat(sequencer.report().blocksWithheld()).isEqualTo(12);

      rollup.process().stop();
      network.clock().advance(Duration.ofSeconds(12));
      assertNoProgress(sequencer, "last block is 12 s old");
    }
  }

  @Test
  void makesBlocksButTakesNoXtWithAGasLimitWhoseBlocksMayNotFit() {
    try (var rollup = TestRollup.onAnvil(71_069, network.clock())) {
      var anvil = TestNodes.client(rollup.process().rpc());
      anvil.call("evm_setBlockGasLimit", Hex.of(BlockLimits.MAX_GAS_LIMIT + 1));
      anvil.call("evm_mine");
      var builder = rollup.builder((_, method, given) -> method.invoke(rollup.client(), given));
      var head = rollup.client().head();
      var next =
          BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), rollup.mailbox());
      var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
      var xt = new TopXt(Leg.of(instance, rollup.chain(), PingPongXts.next(rollup)), List.of());
      var noPool = new ClientCommand.Pool.Empty();

      assertThat(builder.run(new ClientCommand.Build(next, List.of(), noPool)))
          .isInstanceOf(CommandResponse.Built.class);
      var objection = BlockLimits.checkGasLimit(head.gasLimit()).orElseThrow();
      assertThat(objection).contains("gets no xTs", "160000001", "--miner.gaslimit");
      assertThat(builder.run(new ClientCommand.Build(next, List.of(xt), noPool)))
          .isEqualTo(new CommandResponse.Failed(objection));
    }
  }

  private static void assertNoProgress(RunningSequencer sequencer, String reason) {
    var health = sequencer.service().health("progress");
    assertThat(health.status()).isEqualTo("DOWN");
    assertThat(health.reason()).contains(reason);
  }

  private static Path otherSecret(Path folder) throws IOException {
    return Files.writeString(folder.resolve("jwt.hex"), "5e".repeat(32));
  }

  /** A real geth cannot be made to return SYNCING for a block that it has just built. */
  @Test
  void buildsNoBlockOnAClientThatIsSyncing() {
    try (var rollup = TestRollup.onAnvil(71_063, network.clock())) {
      InvocationHandler syncing =
          (_, method, arguments) ->
              method.getName().equals("execute")
                  ? new PayloadStatus.Syncing("it returns SYNCING")
                  : method.invoke(rollup.client(), arguments);
      var builder = rollup.builder(syncing);
      var head = rollup.anchor();
      var next =
          BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), rollup.mailbox());

      assertThat(
              builder.run(new ClientCommand.Build(next, List.of(), new ClientCommand.Pool.Empty())))
          .isEqualTo(new CommandResponse.Failed("it returns SYNCING"));
    }
  }

  private static void awaitAlarm(RunningSequencer sequencer, String... words) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(sequencer.report().alarms())
                .anySatisfy(alarm -> assertThat(alarm.detail()).contains(words)));
    sequencer.awaitMetric("superblock_sequencer_alarms_total.*ClientFailed.* [1-9]");
  }
}
