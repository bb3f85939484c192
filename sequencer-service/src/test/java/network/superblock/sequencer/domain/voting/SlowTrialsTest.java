package network.superblock.sequencer.domain.voting;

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
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.sequencer.domain.TestRollup;
import network.superblock.sequencer.domain.chain.NextBlock;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.CommandResponse;
import network.superblock.sequencer.domain.client.Leg;
import network.superblock.sequencer.domain.client.TopXt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of docs/policy/budgets.md, "Time for voting". */
class SlowTrialsTest {

  private static final XtRequest LOW_GAS = xt(300_000);
  private static final XtRequest HEAVY = xt(LegBudget.GAS_LIMITS);
  private static final Bundle LARGE = Bundle.of(LOW_GAS, HEAVY).abortingIfLate();

  private final TestRollup rollup = TestRollup.inSync();

  @Test
  void aLoneLegIsBlamedWhenTheVotingTimeEnds() {
    startSlow(0, LOW_GAS);
    rollup.advance(Duration.ofMillis(799));
    assertThat(rollup.sent).isEmpty();

    rollup.advance(Duration.ofMillis(1));
    assertTooSlow(LOW_GAS.id());
  }

  @Test
  void aLegThatCouldFillTheVotingTimeIsBlamedInABundle() {
    startSlow(0, LOW_GAS, HEAVY);
    rollup.blockDue();

    assertTooSlow(HEAVY.id());
  }

  @Test
  void aBundleOfLowGasLegsBlamesNobody() {
    startSlow(0, LOW_GAS, xt(1_000_000));
    rollup.blockDue();

    assertTooSlow();
  }

  @Test
  void aBundleThatCameLateGetsTheNextBlock() {
    startSlow(500, HEAVY);
    rollup.blockDue();
    rollup.releaseClient();

    assertVotedFor(HEAVY);
  }

  @Test
  void aLargeBundleThatCameLateIsRefusedWhenTheVotingTimeEnds() {
    rollup.advance(Duration.ofMillis(500));
    rollup.holdClient();
    rollup.start(LARGE);
    rollup.advance(Duration.ofMillis(300));

    assertTooSlow();
  }

  @Test
  void aLargeBundleThatCameAfterTheVotingTimeGetsNoTrialInTheNextBlock() {
    rollup.advance(Duration.ofMillis(900));
    rollup.start(LARGE);
    rollup.blockDue();

    assertTooSlow();
  }

  @Test
  void onlyASmallBundleGetsAnotherVoteAfterARelease() {
    var small = Bundle.of(LOW_GAS, xt(200_000));
    assertThat(ballotAfterRelease(small)).isInstanceOf(Ballot.Commit.class);
    assertThat(ballotAfterRelease(LARGE))
        .isEqualTo(new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.TOO_SLOW, "")));
  }

  private static Ballot ballotAfterRelease(Bundle bundle) {
    var rollup = TestRollup.inSync();
    rollup.start(bundle);
    rollup.blockDue();
    var withdrawal = rollup.lastSent(VoteWithdrawn.class);
    rollup.read(new VoteReleased(withdrawal.instance(), withdrawal.from(), withdrawal.number()));

    var vote = rollup.lastSent(Vote.class);
    assertThat(vote.number()).isEqualTo(withdrawal.number().next());
    return vote.ballot();
  }

  @Test
  void aSmallBundleGetsNoThirdBlockButIsNotBlamedForALateHead() {
    startSlow(500, HEAVY);
    rollup.blockDue();
    rollup.advance(Duration.ofMillis(500));
    while (!(rollup.heldCommand() instanceof ClientCommand.Build build && build.isTrial())) {
      rollup.respondToHeld(rollup.client.respond(rollup.heldCommand()));
    }
    rollup.blockDue();

    assertTooSlow();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void aSlowTrialDoesNotDelayTheNextBundle(int millis) {
    rollup.advance(Duration.ofMillis(millis));
    rollup.holdClient();
    rollup.start("slow");
    rollup.respondToHeld(new CommandResponse.TooSlow());
    assertThat(rollup.hasHeldCommand()).isFalse();
    rollup.abort("slow");
    rollup.releaseClient();

    rollup.start(HEAVY);

    assertVotedFor(HEAVY);
    assertThat(rollup.alarms).isEmpty();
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
    var next = new NextBlock(parent, Instant.EPOCH, Duration.ZERO);
    next.plan(block);
    return next.hasTimeFor(trial, Instant.EPOCH);
  }

  private void startSlow(int afterMillis, XtRequest... xts) {
    rollup.advance(Duration.ofMillis(afterMillis));
    rollup.holdClient();
    rollup.start(Bundle.of(xts));
  }

  private void assertTooSlow(XtId... blamed) {
    assertThat(rollup.lastSent(Vote.class).ballot())
        .isEqualTo(
            new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.TOO_SLOW, ""), List.of(blamed)));
  }

  private void assertVotedFor(XtRequest xt) {
    assertThat(rollup.lastSent(Vote.class).ballot())
        .isInstanceOfSatisfying(
            Ballot.Commit.class, it -> assertThat(it.bundle()).isEqualTo(Bundle.of(xt).hash()));
  }

  private static XtRequest xt(long gasLimit) {
    // An EIP-1559 transaction has its gas limit in the fifth field.
    var fields = RlpList.of(Collections.nCopies(5, RlpString.of(gasLimit)));
    return TestRollup.xt(Bytes.of((byte) 2).concat(fields.encoded()));
  }
}
