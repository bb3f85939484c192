package network.superblock.protocol.message;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * A rollup has nothing to execute for an instance until another message arrives. The leader finds
 * deadlocks by these reports. See docs/protocol.md, "Deadlock".
 *
 * @param counts for each peer, the versions of all messages of the bundle so far; a peer without
 *     messages may be left out
 */
public record IdleReport(
    InstanceId instance, ChainId from, SortedMap<ChainId, Counts> counts, Legs legs)
    implements ProtocolMessage {

  /** How many messages a rollup has sent to one peer, and how many have arrived from it. */
  public record Counts(int sent, int received) {

    public static final Counts NONE = new Counts(0, 0);

    public Counts {
      if (sent < 0 || received < 0) {
        throw new IllegalArgumentException("a count of messages must not be negative");
      }
    }

    public Counts plus(Counts more) {
      return new Counts(sent + more.sent, received + more.received);
    }
  }

  /** Says whether the rollup's legs have all succeeded, or some wait. */
  public sealed interface Legs {}

  /** Every leg has succeeded. */
  public record Succeeded() implements Legs {}

  /**
   * Some legs wait for a message.
   *
   * @param xts their xTs, in the bundle's order
   * @param refusal names the message that the first of them waits for
   */
  public record Waiting(List<XtId> xts, VoteRefusal refusal) implements Legs {

    public Waiting {
      if (xts.isEmpty() || xts.size() > Bundle.MAX_SIZE) {
        throw new IllegalArgumentException("1 to " + Bundle.MAX_SIZE + " xTs may wait");
      }
      if (refusal.cause() != VoteRefusal.Cause.MESSAGE_MISSING
          || refusal.missingMessage().isEmpty()) {
        throw new IllegalArgumentException("a leg that waits must name its missing message");
      }
      xts = List.copyOf(xts);
    }
  }

  public IdleReport {
    counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
  }

  public Counts towards(ChainId peer) {
    return counts.getOrDefault(peer, Counts.NONE);
  }

  /** Adds up all counts. They only grow, so the later of two reports has at least as many. */
  public long countMessages() {
    return counts.values().stream().mapToLong(each -> (long) each.sent() + each.received()).sum();
  }
}
