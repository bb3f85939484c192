package network.superblock.protocol.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.scp.LegBudget;
import org.junit.jupiter.api.Test;

/** A trial starts only if its heaviest leg cannot run past the next block. */
class HeavyLegsTest {

  private final TestRollup rollup = TestRollup.inStep();

  @Test
  void aLegWithAnOrdinaryGasLimitRunsAtOnce() {
    rollup.advance(Duration.ofMillis(500));

    start(1_000_000);

    assertThat(rollup.sent).hasAtLeastOneElementOfType(Vote.class);
  }

  @Test
  void aLegThatMayRunPastTheBlockWaitsForIt() {
    rollup.advance(Duration.ofMillis(500));

    start(LegBudget.GAS_LIMITS);
    assertThat(rollup.sent).doesNotHaveAnyElementsOfTypes(Vote.class);
    rollup.blockDue();

    assertThat(rollup.lastSent(Vote.class).ballot()).isInstanceOf(Vote.Ballot.Commit.class);
  }

  @Test
  void itWaitsOnlyOnceEvenIfTheBlockComesLate() {
    rollup.advance(Duration.ofMillis(500));
    start(LegBudget.GAS_LIMITS);

    rollup.holdClient();
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(400));
    rollup.releaseClient();

    assertThat(rollup.lastSent(Vote.class).ballot()).isInstanceOf(Vote.Ballot.Commit.class);
  }

  private void start(long gasLimit) {
    // An EIP-1559 transaction has its gas limit in the fifth field.
    var fields = RlpList.of(Collections.nCopies(5, RlpString.of(gasLimit)));
    rollup.start(TestRollup.xt(Bytes.of((byte) 2).concat(fields.encoded())));
  }
}
