package network.superblock.protocol.message;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.vote.CircMessage;

/** The mailbox messages that one execution of a bundle sends to one other participant. */
public record CircBatch(InstanceId instance, List<CircMessage> messages) implements MailboxRecord {

  public static final int MAX_MESSAGES = 1024;

  /** A batch ends at this size. With its last message it still fits into a record of 1 MiB. */
  private static final int FULL_BYTES = 400 * 1024;

  private static final int HEADER_BYTES = 192;

  public CircBatch {
    if (messages.size() > MAX_MESSAGES) {
      throw new IllegalArgumentException("a batch has at most " + MAX_MESSAGES + " messages");
    }
    messages = List.copyOf(messages);
    var routes =
        messages.stream()
            .map(circ -> circ.message().header())
            .map(header -> List.of(header.source(), header.destination()));
    if (routes.distinct().count() != 1) {
      throw new IllegalArgumentException("a batch has one source and one destination");
    }
  }

  /** Packs one rollup's messages into few batches, and keeps their order for each destination. */
  public static List<CircBatch> pack(InstanceId instance, List<CircMessage> messages) {
    var byDestination = new TreeMap<ChainId, Deque<CircMessage>>();
    for (var circ : messages) {
      byDestination
          .computeIfAbsent(circ.message().header().destination(), _ -> new ArrayDeque<>())
          .add(circ);
    }
    var batches = new ArrayList<CircBatch>();
    for (var rest : byDestination.values()) {
      while (!rest.isEmpty()) {
        batches.add(new CircBatch(instance, take(rest)));
      }
    }
    return batches;
  }

  private static List<CircMessage> take(Deque<CircMessage> rest) {
    var taken = new ArrayList<CircMessage>();
    for (var bytes = 0; bytes < FULL_BYTES && taken.size() < MAX_MESSAGES && !rest.isEmpty(); ) {
      bytes += HEADER_BYTES + rest.getFirst().message().size();
      taken.add(rest.removeFirst());
    }
    return taken;
  }

  @Override
  public ChainId source() {
    return messages.getFirst().message().header().source();
  }

  @Override
  public ChainId destination() {
    return messages.getFirst().message().header().destination();
  }
}
