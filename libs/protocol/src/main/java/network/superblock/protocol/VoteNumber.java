package network.superblock.protocol;

/**
 * The number of a rollup's vote within a bundle instance, from 1. A rollup may withdraw a vote and
 * vote again. A withdrawal voids all votes up to its number, even if they arrive later.
 */
public record VoteNumber(int value) implements Comparable<VoteNumber> {

  /** The vote number of a rollup that has not voted on the bundle yet. */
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
