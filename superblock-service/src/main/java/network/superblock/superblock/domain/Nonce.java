package network.superblock.superblock.domain;

/** The nonce of one of the publisher's L1 transactions. */
public record Nonce(long value) implements Comparable<Nonce> {

  public Nonce {
    if (value < 0) {
      throw new IllegalArgumentException("nonce must not be negative: " + value);
    }
  }

  @Override
  public int compareTo(Nonce other) {
    return Long.compare(value, other.value);
  }

  @Override
  public String toString() {
    return Long.toString(value);
  }
}
