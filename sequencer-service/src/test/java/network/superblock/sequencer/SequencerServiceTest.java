package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.embedded.Port;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.protocol.VoteNumber;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** A sequencer on each real execution client, beside a real Kafka. */
@Timeout(300)
class SequencerServiceTest {

  private static final Duration LONG = Duration.ofSeconds(90);

  private final TestNetwork network = TestNetwork.shared();
  private final ScriptedPublisher publisher = network.publisher();

  static Stream<Arguments> clients() {
    return Stream.of(
        arguments("anvil", (Supplier<TestRollup>) () -> TestRollup.onAnvil(71_001)),
        arguments("geth", (Supplier<TestRollup>) () -> TestRollup.onGeth(71_002)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("clients")
  void makesBlocksWithLocalTransactionsAndXts(String name, Supplier<TestRollup> client) {
    try (var rollup = client.get();
        var sequencer = network.sequencer(rollup)) {
      // Nobody has named the rollup yet: its blocks come all the same.
      var local = sequencer.send(rollup.pay(TestRollup.BOB, TestRollup.BOB.address()));
      await().atMost(LONG).until(() -> isMined(sequencer, local));
      assertThat(sequencer.report().path("state").asString()).isEqualTo("WAITING");

      publisher.open(rollup);
      sequencer.awaitInStep();
      var xt = PingPongXts.next(rollup);
      var vote = publisher.run(xt, rollup);
      publisher.commit(xt, vote, () -> awaitOutstanding(sequencer, List.of(xt.id().toString())));

      var block = publisher.blockWith(rollup, vote.instance());
      awaitOutstanding(sequencer, List.of());
      assertThat(block.hash()).isEqualTo(ScriptedPublisher.candidateOf(vote));
      publisher.assertLogAndChainAgree(rollup);
      assertThat(publisher.acceptedOf(rollup).stream().skip(1))
          .as("a block each second")
          .allSatisfy(each ->
              assertThat(timestampOf(rollup, each.head().number().value()))
                  .isEqualTo(timestampOf(rollup, each.head().number().value() - 1).plusSeconds(1)));
    }
  }

  @Test
  void keepsALegOutOfItsBlocksWhileTheXtRuns() {
    try (var rollup = TestRollup.onGeth(71_003);
        var sequencer = network.sequencer(rollup)) {
      publisher.open(rollup);
      sequencer.awaitInStep();
      var xt = PingPongXts.next(rollup);
      var instance = publisher.start(xt);
      sequencer.awaitState("BUILDING_LOCKED");
      awaitBlocks(rollup, 1);

      var leg = xt.transactionsOn(rollup.chain()).getFirst().toString();
      var hash = sequencer.call("eth_sendRawTransaction", leg).required("result").asString();
      awaitBlocks(rollup, 3);
      assertThat(sequencer.call("eth_getTransactionReceipt", hash).hasNonNull("result")).isFalse();

      publisher.deliver(instance, xt, PingPongXts.pongTo(xt, rollup));
      publisher.commit(xt, publisher.vote(instance, VoteNumber.NONE));
      publisher.blockWith(rollup, instance);
      assertThat(sequencer.call("eth_getTransactionReceipt", hash).at("/result/status").asString())
          .isEqualTo("0x1");
    }
  }

  @Test
  void endsWhenASecondProcessClaimsTheRollup() {
    try (var rollup = TestRollup.onGeth(71_004);
        var first = network.sequencer(rollup)) {
      publisher.open(rollup);
      first.awaitInStep();
      try (var second = network.sequencerToKill(rollup)) {
        await().atMost(LONG).until(Port.fixed(first.base().getPort())::isFree);
        second.awaitInStep();
        awaitBlocks(rollup, 2);
        publisher.assertLogAndChainAgree(rollup);
      }
    }
  }

  private static void awaitOutstanding(RunningSequencer sequencer, List<String> xts) {
    await()
        .atMost(LONG)
        .untilAsserted(() ->
            assertThat(
                    sequencer
                        .report()
                        .required("outstandingXts")
                        .valueStream()
                        .map(JsonNode::asString))
                .isEqualTo(xts));
  }

  private static void awaitBlocks(TestRollup rollup, int count) {
    var height = rollup.height();
    await().atMost(LONG).until(() -> rollup.height() >= height + count);
  }

  private static Instant timestampOf(TestRollup rollup, long number) {
    return rollup.client().block(new BlockNumber(number)).orElseThrow().timestamp();
  }

  static boolean isMined(RunningSequencer sequencer, SignedTransaction transaction) {
    return sequencer
        .call("eth_getTransactionReceipt", transaction.hash().toString())
        .path("result")
        .has("blockHash");
  }
}
