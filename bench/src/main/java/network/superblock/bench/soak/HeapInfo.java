package network.superblock.bench.soak;

import java.util.regex.Pattern;

/**
 * The G1 collector's heap right after a full collection.
 *
 * @param live what lives in it, in MiB
 * @param from its first address
 * @param to the address after it
 */
record HeapInfo(double live, long from, long to) {

  private static final double KIB_PER_MIB = 1024;
  private static final Pattern HEAP =
      Pattern.compile(
          "garbage-first heap .* used (\\d+)K \\[0x([0-9a-f]+), 0x([0-9a-f]+)\\)\\s+.* young \\((\\d+)K\\)");

  /**
   * Reads what {@code jcmd GC.heap_info} says.
   *
   * @throws IllegalArgumentException if it speaks of another collector
   */
  static HeapInfo parse(String said) {
    var heap = HEAP.matcher(said);
    if (!heap.find()) throw new IllegalArgumentException("this is no heap of G1: " + said);
    // The young regions were filled after the collection.
    var live = Long.parseLong(heap.group(1)) - Long.parseLong(heap.group(4));
    return new HeapInfo(
        live / KIB_PER_MIB, Long.parseLong(heap.group(2), 16), Long.parseLong(heap.group(3), 16));
  }
}
