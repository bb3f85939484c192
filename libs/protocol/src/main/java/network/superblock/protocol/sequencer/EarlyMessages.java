package network.superblock.protocol.sequencer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.CircMessage;

/**
 * Holds mailbox messages that arrive before their instance starts. Each source has its own limit,
 * so a chain that floods harms only its own xTs.
 */
final class EarlyMessages {

  private static final int MESSAGES_PER_SOURCE = 2 * CircBatch.MAX_MESSAGES;

  private final SortedMap<ChainId, Deque<CircBatch>> bySource = new TreeMap<>();

  void add(CircBatch batch) {
    var batches = bySource.computeIfAbsent(batch.source(), _ -> new ArrayDeque<>());
    batches.add(batch);
    var held = batches.stream().mapToInt(each -> each.messages().size()).sum();
    while (held > MESSAGES_PER_SOURCE) {
      held -= batches.removeFirst().messages().size();
    }
  }

  /** Returns the messages of an instance that starts now, and forgets those of earlier ones. */
  List<CircMessage> take(InstanceId instance) {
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
