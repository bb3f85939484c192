package network.superblock.slot.metrics;

import static network.superblock.slot.metrics.SlotRecords.A;
import static network.superblock.slot.metrics.SlotRecords.GENESIS;
import static network.superblock.slot.metrics.SlotRecords.SCHEDULE;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.Cause;
import network.superblock.service.clock.ManualClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.health.contributor.Status;

class VotesHealthTest {
  private final ManualClock clock = new ManualClock(GENESIS);
  private final VotesHealth votes = new VotesHealth(SCHEDULE, clock);

  @Test
  void aRollupThatRefusesEverythingForASlotIsRedUntilItCommits() {
    assertThat(refusedAfter(0, Cause.MAILBOX_FAILED)).isEqualTo(Status.UP);
    assertThat(refusedAfter(11, Cause.MAILBOX_FAILED)).isEqualTo(Status.UP);
    assertThat(refusedAfter(1, Cause.MAILBOX_FAILED)).isEqualTo(Status.DOWN);
    assertThat(votes.health().toString()).contains("rollup 77777", "mailbox does not work");

    var counted = new TreeMap<ChainId, Decision.CountedVote>();
    counted.put(A, null);
    assertThat(decided(new Decision.Commit(counted))).isEqualTo(Status.UP);
  }

  @Test
  void aSplitPairStaysRedWhileItsRollupsTradeWithOthers() {
    var other = new ChainId(99);
    var split = Decision.abort(new Decision.AbortReason.RootsDiffer(A, other));
    decided(split);
    for (var chain : List.of(A, other)) {
      var counted = new TreeMap<ChainId, Decision.CountedVote>();
      counted.put(chain, null);
      decided(new Decision.Commit(counted));
    }
    clock.advance(Duration.ofSeconds(12));

    assertThat(decided(split)).isEqualTo(Status.DOWN);
  }

  @Test
  void oldRefusalsAreForgotten() {
    refusedAfter(0, Cause.RECOVERING);
    assertThat(refusedAfter(12, Cause.NODE_UNAVAILABLE)).isEqualTo(Status.DOWN);

    clock.advance(Duration.ofSeconds(61));
    assertThat(votes.health().getStatus()).isEqualTo(Status.UP);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"EXECUTION_FAILED", "BLOCK_FULL", "STALE_PLAN", "TOO_SLOW", "NONCE_TOO_HIGH"})
  void aUsersFailuresDoNotCount(Cause cause) {
    refusedAfter(0, cause);
    assertThat(refusedAfter(12, cause)).isEqualTo(Status.UP);
  }

  private Status refusedAfter(int seconds, Cause cause) {
    clock.advance(Duration.ofSeconds(seconds));
    return decided(
        Decision.abort(new Decision.AbortReason.VotedDown(A, new VoteRefusal(cause, ""))));
  }

  private Status decided(Decision decision) {
    var instance = new InstanceId(new Slot(1), new SequenceNumber(0));
    SlotRecords.read(
        votes,
        new SlotRecord.Decided(instance, List.of(new XtId(Hash32.ZERO)), decision),
        clock.instant());
    return votes.health().getStatus();
  }
}
