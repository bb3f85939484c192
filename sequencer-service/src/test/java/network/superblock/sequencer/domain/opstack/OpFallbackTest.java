package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.superblock.ethereum.BlockNumber;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.Test;

/** op-node gets a block in time, although a user makes ours or the client's own slow. */
class OpFallbackTest {

  private final TestOpNode node = TestOpNode.sequencing();
  private final TestRollup rollup = node.rollup;

  @Test
  void theClientsBlockMayHoldARunningLegIfNoVoteIsOpen() {
    node.waitUntilBefore(100);
    rollup.start("a");
    node.client.offer("a");
    node.client.offer("local");
    rollup.holdClient();
    assertThat(node.ask()).isEmpty();

    rollup.respondToHeld(new CommandResponse.TooSlow());

    assertThat(node.response()).contains(new PayloadResponse.ClientsOwn());
  }

  @Test
  void aCallOfTheCoordinatorLeavesOnlyTheDepositsAndThenALowGasMempoolSection() {
    node.client.offer("begin");
    rollup.holdClient();
    node.ask();
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isFalse();

    rollup.advance(Pool.TIMEOUT);
    assertThat(node.adopt()).isEmpty();

    node.ask();
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isTrue();
  }

  @Test
  void aFallbackIsReportedOnceAndClosesTheNextBlockToXts() {
    node.commit("a");
    rollup.holdClient();
    node.ask();

    rollup.advance(Pool.TIMEOUT);
    node.ask();

    assertThat(rollup.fallbacks).containsExactly(1L);
    assertThat(rollup.status().closedBlocks()).contains(new BlockNumber(2));
    rollup.releaseClient();
    assertThat(node.adopt()).isEqualTo("a");
    assertThat(rollup.status().closedBlocks()).containsExactly(new BlockNumber(2));
    node.makeBlock();
    assertThat(rollup.status().closedBlocks()).isEmpty();
  }

  @Test
  void aBlockWithQuickXtsReadsTheMempoolOnlyWhenItIsDue() {
    commitAfterATrialOf(Duration.ofMillis(150));

    node.waitUntilBefore(251);
    node.client.offer("local");

    assertThat(node.makeBlock()).isEqualTo("a local");
  }

  @Test
  void aBlockWithSlowXtsIsBuiltAheadSoThatItIsReadyInTime() {
    commitAfterATrialOf(Duration.ofMillis(600));
    node.client.offer("local");
    rollup.holdClient();

    node.waitUntilBefore(651);
    assertThat(rollup.hasHeldCommand()).isFalse();
    node.waitUntilBefore(650);
    assertThat(rollup.status().closedBlocks()).containsExactly(new BlockNumber(1));
    node.waitUntilBefore(50);
    rollup.releaseClient();

    assertThat(node.makeBlock()).isEqualTo("a local");
  }

  @Test
  void theTimeOfXtsThatCommitLateDoesNotCostTheUsersTheirBlock() {
    rollup.holdClient();
    rollup.start("a");
    rollup.advance(Duration.ofMillis(600));
    rollup.releaseClient();
    node.waitUntilBefore(260);
    node.client.offer("local");
    rollup.holdClient();
    rollup.commit("a");
    node.ask();

    rollup.advance(Duration.ofMillis(800));
    rollup.releaseClient();

    assertThat(node.adopt()).isEqualTo("a local");
    assertThat(rollup.fallbacks).isEmpty();
  }

  private void commitAfterATrialOf(Duration time) {
    rollup.holdClient();
    rollup.start("a");
    rollup.advance(time);
    rollup.releaseClient();
    rollup.commit("a");
  }

  @Test
  void theClientsBlockIsNotNeededWhileAnXtIsOwed() {
    node.commit("a");
    node.client.offer("local");
    assertThat(rollup.needsClientsBlock()).isFalse();

    assertThat(node.makeBlock()).isEqualTo("a local");

    assertThat(rollup.needsClientsBlock()).isTrue();
  }

  @Test
  void aLateBlockRaisesOneAlarmAndCatchingUpRaisesNone() {
    rollup.advance(Duration.ofSeconds(20));
    for (var block = 0; block < 12; block++) {
      node.makeBlock();
    }

    assertThat(rollup.alarms).singleElement().isInstanceOf(SequencerAlert.BlockLate.class);
  }

  @Test
  void aBuildThatFailsBecauseOpNodeHasTakenTheFallbackRaisesNoAlarm() {
    node.client.offer("begin");
    rollup.holdClient();
    node.ask();
    node.runUntilTheMempoolSection();
    rollup.advance(Pool.TIMEOUT);

    rollup.respondToHeld(new CommandResponse.Failed("op-node has another head"));

    assertThat(rollup.alarms).isEmpty();
  }
}
