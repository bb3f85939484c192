package network.superblock.protocol.sequencer.voting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.vote.CircMessage;

/**
 * Holds mailbox messages that arrive before their instance starts. Each source has its own limit,
 * so a chain that floods harms only its own xTs.
 */
public final class EarlyMessages {

  private static final int MESSAGES_PER_SOURCE = 2 * CircBatch.MAX_MESSAGES;

  /** This holds all that the legs of a bundle of 256 xTs may write. */
  private static final int BYTES_PER_SOURCE = 6 << 20;

  private final SortedMap<ChainId, Deque<CircBatch>> bySource = new TreeMap<>();

  public void add(CircBatch batch) {
    var batches = bySource.computeIfAbsent(batch.source(), _ -> new ArrayDeque<>());
    batches.add(batch);
    while (areTooMuch(batches)) {
      batches.removeFirst();
    }
  }

  private static boolean areTooMuch(Deque<CircBatch> batches) {
    var sizes =
        batches.stream()
            .flatMap(batch -> batch.messages().stream())
            .mapToInt(circ -> circ.message().size())
            .summaryStatistics();
    return sizes.getCount() > MESSAGES_PER_SOURCE || sizes.getSum() > BYTES_PER_SOURCE;
  }

  /** Returns the messages of an instance that starts now, and forgets those of earlier ones. */
  public List<CircMessage> take(InstanceId instance) {
    var messages = new ArrayList<CircMessage>();
    for (var batches : bySource.values()) {
      for (var batch : batches) {
        if (batch.instance().equals(instance)) {
          messages.addAll(batch.messages());
        }
      }
      batches.removeIf(batch -> batch.instance().compareTo(instance) <= 0);
    }
    return messages;
  }
}
