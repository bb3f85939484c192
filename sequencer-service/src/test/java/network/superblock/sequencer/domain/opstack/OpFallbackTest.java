package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.PayloadResponse;
import network.superblock.sequencer.domain.api.SequencerAlert;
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

    rollup.advance(OpProduction.POOL_TIMEOUT);
    assertThat(node.adopt()).isEmpty();

    node.ask();
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isTrue();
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
    rollup.advance(OpProduction.POOL_TIMEOUT);

    rollup.respondToHeld(new CommandResponse.Failed("op-node has another head"));

    assertThat(rollup.alarms).isEmpty();
  }
}
