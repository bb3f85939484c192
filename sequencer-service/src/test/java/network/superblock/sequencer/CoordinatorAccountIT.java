package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.superblock.testkit.TestNetwork;
import network.superblock.testkit.TestSigner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("acceptance")
class CoordinatorAccountIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final ScriptedPublisher publisher = ScriptedPublisher.start(network);

  @Test
  void signsOutsideAndMeasuresItsSpending() {
    try (var signer = new TestSigner(TestRollup.COORDINATOR.exportHex());
        var rollup = TestRollup.onAnvil(71_191, network.clock());
        var sequencer =
            RunningSequencer.start(
                network,
                rollup,
                Map.of(
                    "superblock.sequencer.coordinator-key", "",
                    "superblock.sequencer.fee-recipient", TestRollup.BOB.address().toString(),
                    "superblock.sequencer.coordinator-signer.url", signer.url(),
                    "superblock.sequencer.coordinator-signer.public-key", signer.publicKey()))) {
      publisher.open(rollup);
      sequencer.awaitInSync();
      awaitPositive(sequencer, "superblock_account_balance_eth");

      var xt = PingPongXts.next(rollup);
      var vote = publisher.startAndAwaitVote(xt, rollup);
      publisher.commit(xt, vote);
      sequencer.awaitInSync();
      sequencer.makeBlocks(network.clock(), 1);

      assertThat(publisher.blockWith(rollup, vote.instance()).hash())
          .isEqualTo(ScriptedPublisher.candidateOf(vote));
      awaitPositive(sequencer, "superblock_account_spent_eth_total");
    }
  }

  private static void awaitPositive(RunningSequencer sequencer, String metric) {
    sequencer.awaitMetric(metric + ".*coordinator.*} [0.]*[1-9]");
  }
}
