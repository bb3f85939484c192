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
 * Makes the queue read the block store's verdicts on a bundle before it processes the bundle's
 * commit, so that the COMMITTED event can include their execution results. Kafka does not ensure
 * that order, because verdicts and commits are in different topics. Thread-safe.
 */
final class VerdictBarrier {

  private static final int MAX_ENTRIES = 4096;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
  private static final int MAX_POLLS = 500;

  private record CountedVote(InstanceId instance, ChainId chain, VoteNumber number) {}

  private final Supplier<InputOffsets> verdictsEnd;
  private final SequencedSet<CountedVote> delivered = new LinkedHashSet<>();

  /**
   * Creates a barrier that holds back each commit record until the queue has read the block store's
   * verdicts on that bundle.
   *
   * @param verdictsEnd supplies the end offsets of the Kafka topic with the verdicts
   */
  VerdictBarrier(Supplier<InputOffsets> verdictsEnd) {
    this.verdictsEnd = verdictsEnd;
  }

  synchronized void delivered(ProtocolMessage message) {
    if (message instanceof BlockVerdict.CandidateAccepted verdict) {
      delivered.add(new CountedVote(verdict.instance(), verdict.chain(), verdict.vote()));
      if (delivered.size() > MAX_ENTRIES) {
        delivered.removeFirst();
      }
    }
  }

  /**
   * Waits up to about a second until the verdicts on the candidate blocks of each commit in {@code
   * records} are read from Kafka, or the verdict topic has been read to its end.
   *
   * @param verdictsRead supplies the offsets read so far in the verdict topic
   */
  void await(List<? extends SlotRecord> records, Supplier<InputOffsets> verdictsRead)
      throws InterruptedException {
    if (areDelivered(records)) {
      return;
    }
    var end = verdictsEnd.get();
    for (var polls = 0; polls < MAX_POLLS; polls++) {
      if (areDelivered(records) || hasReached(verdictsRead.get(), end)) {
        return;
      }
      Thread.sleep(POLL_INTERVAL);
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
