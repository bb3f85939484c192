package network.superblock.slot.metrics;

import static network.superblock.slot.metrics.SlotRecords.A;
import static network.superblock.slot.metrics.SlotRecords.B;
import static network.superblock.slot.metrics.SlotRecords.SCHEDULE;
import static network.superblock.slot.metrics.SlotRecords.closed;
import static network.superblock.slot.metrics.SlotRecords.hash;
import static network.superblock.slot.metrics.SlotRecords.open;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.service.clock.ManualClock;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.leadership.LeadershipState;
import org.junit.jupiter.api.Test;

class SlotMetersTest {

  private static final Slot SLOT = new Slot(1);

  private static final XtRequest XT =
      new XtRequest(
          List.of(
              new TransactionRequest(A, List.of(Bytes.of((byte) 1))),
              new TransactionRequest(B, List.of(Bytes.of((byte) 2)))));

  private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  private final ManualClock clock = new ManualClock(SCHEDULE.startOf(SLOT));
  private final SlotMetrics slots = new SlotMetrics(meters, SCHEDULE);
  private final RollupMetrics rollups = new RollupMetrics(meters, clock);

  /** Else every restart would look like a thousand closed slots at once. */
  @Test
  void countsNothingThatStoodInTheLogBefore() {
    read(slots, open(1));
    read(slots, closed(1));
    assertThat(meters.get("superblock.slot.number").gauge().value()).isEqualTo(1);
    assertThat(meters.find("superblock.slot.closed").counter()).isNull();
    slots.leadershipChanged(new LeadershipState.FollowerState(new Term(1), clock.instant()));
    read(slots, open(2));
    read(slots, closed(2));
    assertThat(count("superblock.slot.closed", "outcome", "nothing_to_settle")).isEqualTo(1);
  }

  @Test
  void timesTheFirstAndTheLastVoteAndCountsEachByItsReason() {
    rollups.leadershipChanged(new LeadershipState.LeaderState(new Term(1), clock.instant()));
    var instance = new InstanceId(SLOT, new SequenceNumber(0));
    read(rollups, new StartSc(instance, Bundle.of(XT)));
    clock.advance(Duration.ofMillis(20));
    var candidate = new CandidateRef(new BlockNumber(1), hash(7), hash(6));
    vote(
        instance,
        A,
        new Ballot.Commit(candidate, Digests.NONE, MailboxRoots.EMPTY, Bundle.of(XT).hash()));
    rollups.received(new VoteWithdrawn(instance, A, VoteNumber.NONE.next()));
    rollups.received(new VoteWithdrawn(instance, B, VoteNumber.NONE.next()));
    clock.advance(Duration.ofMillis(30));
    var refusal = new VoteRefusal(VoteRefusal.Cause.MESSAGE_MISSING, "");
    vote(instance, B, new Ballot.Abort(refusal));
    clock.advance(Duration.ofMillis(40));
    var aborted = Decision.abort(new Decision.AbortReason.CutOff());
    read(rollups, new Decided(instance, List.of(XT.id()), aborted));

    assertThat(millis("superblock.scp.first.vote")).isEqualTo(20);
    assertThat(millis("superblock.scp.last.vote")).isEqualTo(50);
    assertThat(count("superblock.scp.votes", "chain", "77777", "ballot", "commit")).isEqualTo(1);
    assertThat(count("superblock.scp.votes", "chain", "88888", "ballot", "message_missing"))
        .isEqualTo(1);
    assertThat(count("superblock.scp.withdrawn", "chain", "77777")).isEqualTo(1);
    assertThat(count("superblock.scp.withdrawn", "chain", "88888")).isEqualTo(1);
  }

  @Test
  void saysWhatARollupOwesAndThatItWasLeftOut() {
    read(rollups, open(2));
    var owed = meters.get("superblock.xts.outstanding").tag("chain", "77777").gauge();
    assertThat(owed.value()).isEqualTo(2);
    read(rollups, closed(1, A));
    assertThat(count("superblock.slot.left.out", "chain", "77777"))
        .as("a counter that starts at 1 shows no increase")
        .isZero();
    rollups.leadershipChanged(new LeadershipState.FollowerState(new Term(1), clock.instant()));
    read(rollups, closed(2, A));
    assertThat(count("superblock.slot.left.out", "chain", "77777")).isEqualTo(1);
  }

  @Test
  void saysHowOldEachRollupsLastAcceptedBlockIs() {
    read(rollups, open(2, clock.instant(), clock.instant().minusSeconds(40)));

    var ages = "superblock.rollup.head.age.seconds";
    assertThat(meters.get(ages).tag("chain", "77777").gauge().value()).isZero();
    assertThat(meters.get(ages).tag("chain", "88888").gauge().value()).isEqualTo(40);
  }

  private void vote(InstanceId instance, ChainId from, Ballot ballot) {
    rollups.received(new Vote(instance, XT.id(), from, VoteNumber.NONE.next(), ballot));
  }

  private void read(SlotObserver observer, SlotRecord record) {
    SlotRecords.read(observer, record, clock.instant());
  }

  private double count(String name, String... tags) {
    return meters.get(name).tags(tags).counter().count();
  }

  private double millis(String name) {
    return meters.get(name).timer().totalTime(TimeUnit.MILLISECONDS);
  }
}
