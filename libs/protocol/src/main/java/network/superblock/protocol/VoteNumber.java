package network.superblock.protocol;

/**
 * A rollup numbers its votes within an instance, 1 first, because it may withdraw one and vote
 * again. A withdrawal voids every vote up to its number, also one that is read later.
 */
public record VoteNumber(int value) implements Comparable<VoteNumber> {

  /** Before the first vote. */
  public static final VoteNumber NONE = new VoteNumber(0);

  public VoteNumber {
    if (value < 0) {
      throw new IllegalArgumentException("vote number must not be negative: " + value);
    }
  }

  public VoteNumber next() {
    return new VoteNumber(value + 1);
  }

  public boolean isAfter(VoteNumber other) {
    return value > other.value;
  }

  @Override
  public int compareTo(VoteNumber other) {
    return Integer.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Integer.toString(value);
  }
}
