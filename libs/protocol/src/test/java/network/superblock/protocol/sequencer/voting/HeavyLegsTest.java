package network.superblock.protocol.sequencer.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.scp.Leg;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.protocol.sequencer.TestRollup;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientCommand;
import network.superblock.protocol.sequencer.client.OpAttributes;
import network.superblock.protocol.sequencer.client.TopXt;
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

    assertThat(rollup.lastSent(Vote.class).ballot()).isInstanceOf(Ballot.Commit.class);
  }

  @Test
  void itWaitsOnlyOnceEvenIfTheBlockComesLate() {
    rollup.advance(Duration.ofMillis(500));
    start(LegBudget.GAS_LIMITS);

    rollup.holdClient();
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(400));
    rollup.releaseClient();

    assertThat(rollup.lastSent(Vote.class).ballot()).isInstanceOf(Ballot.Commit.class);
  }

  @Test
  void noTrialStartsBehindDepositsThatMayRunPastTheBlock() {
    assertThat(mayStartBehindDepositOf(1_000_000)).isTrue();
    assertThat(mayStartBehindDepositOf(20_000_000)).isFalse();
  }

  private static boolean mayStartBehindDepositOf(long gasLimit) {
    var fields = new ArrayList<RlpItem>(Collections.nCopies(8, RlpString.of(gasLimit)));
    fields.set(1, RlpString.of(Address.ZERO));
    var deposit = Bytes.of(Deposit.TYPE).concat(RlpList.of(fields).encoded());
    // The first deposit carries the L1 attributes.
    var op = new OpAttributes(Bytes.EMPTY, List.of(deposit, deposit), false);
    var parent = new BlockRef(new BlockNumber(0), Hash32.ZERO);
    var block =
        new BlockAttributes(
            parent, Instant.EPOCH.plusSeconds(1), Address.ZERO, Hash32.ZERO, Optional.of(op));
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    var leg = new TopXt(Leg.of(instance, TestRollup.US, TestRollup.xt("a")), List.of());
    var trial = new ClientCommand.Build(block, List.of(leg), new ClientCommand.Pool.Empty());
    return new HeavyLegs().mayStart(trial, Instant.EPOCH);
  }

  private void start(long gasLimit) {
    // An EIP-1559 transaction has its gas limit in the fifth field.
    var fields = RlpList.of(Collections.nCopies(5, RlpString.of(gasLimit)));
    rollup.start(TestRollup.xt(Bytes.of((byte) 2).concat(fields.encoded())));
  }
}
