package network.superblock.protocol;

import java.util.Comparator;

/**
 * One attempt at a bundle. An xT that was decided 0 may run again, also in the same slot, under a
 * new sequence number.
 *
 * @param slot the slot of the log in which it started
 * @param sequence its place among the instances of that slot
 */
public record InstanceId(Slot slot, SequenceNumber sequence) implements Comparable<InstanceId> {

  private static final Comparator<InstanceId> IN_LOG_ORDER =
      Comparator.comparing(InstanceId::slot).thenComparing(InstanceId::sequence);

  @Override
  public int compareTo(InstanceId other) {
    return IN_LOG_ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return slot + "/" + sequence;
  }
}
