package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.protocol.message.SlotRecord.StartSc;
import org.junit.jupiter.api.Test;

/** A second process starts while the first one still runs. See docs/spec/recovery.md. */
class SecondSequencerTest {

  /** The new process has read its files before the vote, and cannot read the vote from Kafka. */
  @Test
  void aVoteOfTheFirstProcessKeepsTransactionsOutOfTheBlockThatItReplaces() {
    Scene.playFor(
        2_500,
        s ->
            s.upon(
                StartSc.class::isInstance,
                () -> {
                  s.excuse(A);
                  s.rollup(A).sequencer().startSecondFor(100);
                  s.rollup(A).sequencer().cutOffFor(s.downtime());
                  s.world().users().sendLocal(s.rollup(A));
                }),
        s -> assertThat(s.status()).matches(FinalChecks::isSettled));
  }
}
