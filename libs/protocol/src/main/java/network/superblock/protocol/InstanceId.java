package network.superblock.protocol;

import java.util.Comparator;

/**
 * Identifies an instance: one two-phase commit of a bundle. An aborted xT may be retried under a
 * new sequence number, even in the same slot.
 *
 * @param slot the slot in which the instance started
 * @param sequence the instance's position in that slot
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
