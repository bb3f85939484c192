package network.superblock.slot;

import static network.superblock.slot.Participants.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.Optional;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.service.failpoint.HeldPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader falls silent right after a decision. */
@Timeout(240)
class TakeOverTest {

  /** The verdicts on the blocks with the xT were its predecessor's to read. */
  @Test
  void theSuccessorSettlesWhatWasDecidedBeforeIt() throws Exception {
    try (var network = new TestNetwork(Instant.now());
        var participants = new Participants(network)) {
      network.publisher("one");
      participants.awaitBuilt(1);
      network.publisher("two");

      try (var held = HeldPoint.at("slot.acknowledged.Decided")) {
        assertThat(held.isReachedWithin(LONG)).isTrue();
        await()
            .atMost(LONG)
            .until(() -> participants.all(LeaderClaim.class).getLast().leader().equals("two"));
        var last = lastDecisionOf("one", participants);
        await().atMost(LONG).until(() -> closingOf(last, participants).isPresent());
        var closed = closingOf(last, participants).orElseThrow();
        assertThat(closed.leftOut()).isEmpty();
        if (last.decision().isCommit()) {
          assertThat(((Outcome.Built) closed.outcome()).xts()).containsKey(last.instance());
        }
      }
      participants.awaitBuilt(1);
      participants.assertThatNothingContradicts();
    }
  }

  private static Decided lastDecisionOf(String leader, Participants participants) {
    return participants.log.stream()
        .filter(entry -> entry.leader().replica().equals(leader))
        .map(SlotEntry::record)
        .filter(Decided.class::isInstance)
        .map(Decided.class::cast)
        .toList()
        .getLast();
  }

  private static Optional<SlotClosed> closingOf(Decided decided, Participants participants) {
    return participants.all(SlotClosed.class).stream()
        .filter(closed -> closed.slot().equals(decided.slot()))
        .findFirst();
  }
}
