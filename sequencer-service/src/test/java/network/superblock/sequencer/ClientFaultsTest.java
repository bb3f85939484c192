package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.superblock.clients.execution.PayloadStatus;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Sender;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.sequencer.BlockAttributes;
import network.superblock.protocol.sequencer.ClientAnswer;
import network.superblock.protocol.sequencer.ClientOrder;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A fault of the rollup's own geth gives a clear message, and the rollup goes on afterwards. */
@Timeout(300)
class ClientFaultsTest {

  private static final Duration LONG = Duration.ofSeconds(90);

  private final TestNetwork network = TestNetwork.shared();
  private final ScriptedPublisher publisher = network.publisher();

  @Test
  void raisesAnAlarmWhenTheCoordinatorHasNoFunds() {
    var unfunded = Map.of("superblock.sequencer.coordinator-key", "11".repeat(32));
    try (var rollup = TestRollup.onGeth(71_061);
        var sequencer = network.sequencer(rollup, unfunded)) {
      publisher.open(rollup);
      sequencer.awaitInStep();
      var xt = PingPongXts.next(rollup);
      var vote = publisher.vote(publisher.start(xt), VoteNumber.NONE);
      publisher.abort(xt, vote.instance());

      assertThat(vote.ballot())
          .isInstanceOfSatisfying(
              Vote.Ballot.Abort.class,
              abort ->
                  assertThat(abort.refusal().cause())
                      .isEqualTo(VoteRefusal.Cause.NODE_UNAVAILABLE));
      awaitAlarm(sequencer, "have funds?");
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  @Test
  void raisesAnAlarmWhenTheClientStandsStill() {
    try (var rollup = TestRollup.onGeth(71_062);
        var sequencer =
            network.sequencer(rollup, Map.of("superblock.sequencer.node-timeout", "2s"))) {
      publisher.open(rollup);
      sequencer.awaitInStep();
      rollup.process().pause();
      awaitAlarm(sequencer, "does not answer");
      rollup.process().resume();

      var height = rollup.height();
      await().atMost(LONG).until(() -> rollup.height() > height + 1);
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  @Test
  void raisesAnAlarmWhenTheClientRefusesItsSecret(@TempDir Path folder) throws IOException {
    var secret = Map.of("superblock.sequencer.jwt-secret-file", otherSecret(folder));
    try (var rollup = TestRollup.onGeth(71_064);
        var sequencer = network.sequencer(rollup, secret)) {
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
    try (var rollup = TestRollup.onAnvil(71_065);
        var sequencer = network.sequencer(rollup, identity)) {
      awaitAlarm(sequencer, "runs chain 71065, not 71066", "check its address");
    }
  }

  /** An anvil stands in for a geth without {@code testing_buildBlockV1}. */
  @Test
  void raisesAnAlarmWhenTheClientCannotBuildBlocks(@TempDir Path folder) throws IOException {
    try (var rollup = TestRollup.onAnvil(71_067)) {
      var asGeth =
          Map.of(
              "superblock.sequencer.engine",
              rollup.process().rpc(),
              "superblock.sequencer.jwt-secret-file",
              otherSecret(folder));
      try (var sequencer = network.sequencer(rollup, asGeth)) {
        awaitAlarm(sequencer, "lacks a method", "--http.api eth,debug,txpool,testing");
      }
    }
  }

  private static Path otherSecret(Path folder) throws IOException {
    return Files.writeString(folder.resolve("jwt.hex"), "5e".repeat(32));
  }

  /** A real geth cannot be made to answer SYNCING to a block that it has just built. */
  @Test
  void buildsNoBlockOnAClientThatIsSyncing() {
    try (var rollup = TestRollup.onAnvil(71_063)) {
      InvocationHandler syncing =
          (_, method, arguments) ->
              method.getName().equals("execute")
                  ? new PayloadStatus.Syncing("it answers SYNCING")
                  : method.invoke(rollup.client(), arguments);
      var builder = rollup.builder(syncing);
      var head = rollup.anchor();
      var next =
          BlockAttributes.after(head.ref(), head.timestamp().plusSeconds(1), rollup.mailbox());

      assertThat(
              builder.carryOut(
                  new ClientOrder.Build(next, List.of(), new ClientOrder.Pool.Empty())))
          .isEqualTo(new ClientAnswer.Failed("it answers SYNCING"));
    }
  }

  private static void awaitAlarm(RunningSequencer sequencer, String... words) {
    await()
        .atMost(LONG)
        .untilAsserted(
            () -> assertThat(sequencer.report().path("alarms").toString()).contains(words));
    assertThat(new RunningService(sequencer.base()).get("/actuator/prometheus").body())
        .containsPattern("superblock_sequencer_alarms_total.*ClientFailed.* [1-9]");
  }
}
