package network.superblock.xtqueue;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Supplier;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.vote.Decision;

/**
 * Lets the verdicts on candidate blocks reach the leader before the decision that rests on them, so
 * that the event COMMITTED has the results. Kafka held them before the decision was made, but they
 * come by another topic. The readers of both topics use this class.
 */
final class CandidateWait {

  private static final int REMEMBERED = 4096;
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(2);
  private static final int MAX_LOOKS = 500;

  private record CountedVote(InstanceId instance, ChainId chain, VoteNumber number) {}

  private final Supplier<InputOffsets> verdictsEnd;
  private final SequencedSet<CountedVote> delivered = new LinkedHashSet<>();

  /** Creates a wait that asks {@code verdictsEnd} for the end of the verdict topic in Kafka. */
  CandidateWait(Supplier<InputOffsets> verdictsEnd) {
    this.verdictsEnd = verdictsEnd;
  }

  /** Notes a message of the verdict topic that is in the leader's inbox. */
  synchronized void delivered(ProtocolMessage message) {
    if (message instanceof BlockVerdict.CandidateAccepted verdict) {
      delivered.add(new CountedVote(verdict.instance(), verdict.chain(), verdict.vote()));
      if (delivered.size() > REMEMBERED) {
        delivered.removeFirst();
      }
    }
  }

  /**
   * Waits until the verdicts behind these records' commits are delivered, but for about a second at
   * most. An earlier leader may have read them, so the end of their topic ends the wait too.
   *
   * @param verdictsRead says how far the verdict topic is delivered
   */
  void await(List<? extends SlotRecord> records, Supplier<InputOffsets> verdictsRead)
      throws InterruptedException {
    if (areDelivered(records)) {
      return;
    }
    var end = verdictsEnd.get();
    for (var looks = 0; looks < MAX_LOOKS; looks++) {
      if (areDelivered(records) || hasReached(verdictsRead.get(), end)) {
        return;
      }
      Thread.sleep(BETWEEN_LOOKS);
    }
  }

  private synchronized boolean areDelivered(List<? extends SlotRecord> records) {
    return records.stream()
        .allMatch(record ->
            !(record instanceof SlotRecord.Decided(var instance, _, Decision.Commit(var votes)))
                || votes.entrySet().stream()
                    .map(vote -> new CountedVote(instance, vote.getKey(), vote.getValue().number()))
                    .allMatch(delivered::contains));
  }

  private static boolean hasReached(InputOffsets read, InputOffsets end) {
    return end.next().entrySet().stream()
        .allMatch(each -> read.next().getOrDefault(each.getKey(), 0L) >= each.getValue());
  }
}
