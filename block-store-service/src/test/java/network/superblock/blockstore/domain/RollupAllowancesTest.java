package network.superblock.blockstore.domain;

import static network.superblock.protocol.block.SyntheticBlock.CHAIN;
import static network.superblock.protocol.block.SyntheticBlock.PEER;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import org.junit.jupiter.api.Test;

/** See docs/policy/budgets.md, "Limits for each rollup". */
class RollupAllowancesTest {

  private static final Instant START = SyntheticBlock.SCHEDULE.genesis();

  private final RollupAllowances requests = RollupAllowances.forRequests();

  @Test
  void aFloodOfRequestsGetsTheRateAndCostsOtherRollupsNothing() {
    var block = Optional.of(blockOf(4 << 20));
    var responded = 0;
    var now = START;
    for (; now.isBefore(START.plusSeconds(100)); now = now.plusMillis(10)) {
      if (!requests.isUsedUp(CHAIN, now)) {
        requests.charge(CHAIN, block, now);
        responded++;
      }
    }
    assertThat(responded).isBetween(115, 116);
    assertThat(requests.isUsedUp(PEER, now)).isFalse();
  }

  /** The sequencer asks for the next block at once, and after a second if no response comes. */
  @Test
  void aRollupRestoresTwentyThousandSmallBlocksWithinTwoMinutes() {
    var block = Optional.of(blockOf(1_000));
    var now = START;
    for (var i = 0; i < 20_000; i++) {
      while (requests.isUsedUp(CHAIN, now)) {
        now = now.plusSeconds(1);
      }
      requests.charge(CHAIN, block, now);
      now = now.plusMillis(1);
    }
    assertThat(now).isBetween(START.plusSeconds(60), START.plusSeconds(120));
  }

  @Test
  void aRollupThatLosesAWholeWindowInEachSlotIsNeverIgnored() {
    var waste = RollupAllowances.forWaste();
    var block =
        blockOf((int) (BlockLimits.WINDOW_BYTES + BlockLimits.MAX_BYTES) / BlockLimits.WINDOW);
    var verdict = new BlockVerdict.Rejected(CHAIN, block.ref(), "wrong_parent", "");
    for (var slot = 0; slot < 100; slot++) {
      var now = START.plusSeconds(12L * slot);
      for (var i = 0; i < BlockLimits.WINDOW; i++) {
        waste.chargeIfWasted(CHAIN, new ChainEffect.PublishVerdict(block, verdict), now);
      }
      assertThat(waste.isUsedUp(CHAIN, now)).isFalse();
    }
  }

  private static L2Block blockOf(int bytes) {
    return new SyntheticBlock(ChainStory.ANCHOR).local(Bytes.of(new byte[bytes])).seal();
  }
}
