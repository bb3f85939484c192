package network.superblock.protocol.message.slot;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The Kafka offsets at which a new slot service leader resumes consuming, keyed by {@code
 * topic-partition}. The protocol does not interpret them.
 */
public record InputOffsets(SortedMap<String, Long> next) {

  public static final InputOffsets NONE = new InputOffsets(Collections.emptySortedMap());

  public InputOffsets {
    next = Collections.unmodifiableSortedMap(new TreeMap<>(next));
  }
}
