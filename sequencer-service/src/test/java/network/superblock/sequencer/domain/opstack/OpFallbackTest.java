package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.CommandResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** op-node gets a block in time, although a user makes ours or the client's own slow. */
class OpFallbackTest {

  private final TestOpNode node = TestOpNode.sequencing();
  private final TestRollup rollup = node.rollup;

  @Test
  void aLegStaysOutOfEveryBlockAndOtherTransactionsGoOn() {
    node.client.offer("leg");
    node.client.offer("first");
    assertThat(node.makeBlock()).isEqualTo("first");

    node.client.offer("second");
    node.commit("a");
    assertThat(node.makeBlock()).isEqualTo("a second");
    assertThat(rollup.fallbacks).isEmpty();
  }

  @Test
  void aLegAndASlowTransactionEmptyNoBlock() {
    node.client.offer("leg");
    for (var local : List.of("first", "second", "third")) {
      node.client.offer(local);
      rollup.holdClient();
      node.ask();
      assertThat(node.runUntilTheMempoolSection().isLowGas()).isFalse();

      rollup.respondToHeld(new CommandResponse.TooSlow());
      assertThat(node.runUntilTheMempoolSection().isLowGas()).isTrue();
      rollup.advance(Pool.TIMEOUT);
      rollup.releaseClient();

      assertThat(node.adopt()).isEqualTo(local);
    }
    assertThat(rollup.fallbacks).isEmpty();
  }

  @Test
  void whileALegIsInTheMempoolEachBlockIsReadyWhenOpNodeAsks() {
    node.client.offer("leg");
    node.makeBlock();
    node.client.offer("local");
    node.waitUntilBefore(51);
    rollup.holdClient();

    assertThat(node.makeBlock()).isEqualTo("local");
  }

  @ParameterizedTest
  @ValueSource(strings = {"begin", "leg"})
  void aStalledBuildLeavesOnlyTheDepositsAndThenALowGasMempoolSection(String unfit) {
    node.client.offer(unfit);
    rollup.holdClient();

    node.ask();
    assertThat(node.runUntilTheMempoolSection().isLowGas()).isFalse();
    rollup.advance(Pool.LONG_TIMEOUT);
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
    rollup.advance(Pool.LONG_TIMEOUT);

    rollup.respondToHeld(new CommandResponse.Failed("op-node has another head"));

    assertThat(rollup.alarms).isEmpty();
  }
}
