package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestSigner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class CoordinatorAccountTest {
  private final TestNetwork network = TestNetwork.shared();
  private final ScriptedPublisher publisher = network.publisher();

  @Test
  void signsOutsideAndMeasuresItsSpending() {
    try (var signer = new TestSigner(TestRollup.COORDINATOR.exportHex());
        var rollup = TestRollup.onAnvil(71_191);
        var sequencer =
            network.sequencer(
                rollup,
                Map.of(
                    "superblock.sequencer.coordinator-key", "",
                    "superblock.sequencer.fee-recipient", TestRollup.BOB.address().toString(),
                    "superblock.sequencer.coordinator-signer.url", signer.url(),
                    "superblock.sequencer.coordinator-signer.public-key", signer.publicKey()))) {
      publisher.open(rollup);
      sequencer.awaitInStep();
      awaitPositive(sequencer, "superblock_account_balance_eth");

      var xt = PingPongXts.next(rollup);
      var vote = publisher.run(xt, rollup);
      publisher.commit(xt, vote);

      assertThat(publisher.blockWith(rollup, vote.instance()).hash())
          .isEqualTo(ScriptedPublisher.candidateOf(vote));
      awaitPositive(sequencer, "superblock_account_spent_eth_total");
    }
  }

  private static void awaitPositive(RunningSequencer sequencer, String metric) {
    await()
        .atMost(Duration.ofSeconds(90))
        .untilAsserted(() ->
            assertThat(new RunningService(sequencer.base()).get("/actuator/prometheus").body())
                .containsPattern(metric + ".*coordinator.*} [0.]*[1-9]"));
  }
}
