package network.superblock.preconfirmation.ssz;

import java.math.BigInteger;

/** An unsigned 256-bit integer, which SSZ encodes as 32 little-endian bytes. */
public record UInt256(BigInteger value) implements Comparable<UInt256> {

  public static final int SIZE = 32;

  public static final UInt256 ZERO = new UInt256(BigInteger.ZERO);

  public UInt256 {
    if (value.signum() < 0 || value.bitLength() > 256) {
      throw new IllegalArgumentException("not a number of 256 bits: " + value);
    }
  }

  public static UInt256 of(long value) {
    return new UInt256(BigInteger.valueOf(value));
  }

  public boolean isZero() {
    return value.signum() == 0;
  }

  /** Returns this value plus one, wrapping to zero on uint256 overflow. */
  public UInt256 next() {
    var sum = value.add(BigInteger.ONE);
    return sum.bitLength() > 256 ? ZERO : new UInt256(sum);
  }

  /** Returns this value minus the argument, or zero if the result would be negative. */
  public UInt256 minus(int less) {
    return new UInt256(value.subtract(BigInteger.valueOf(less)).max(BigInteger.ZERO));
  }

  public UInt256 max(UInt256 other) {
    return isAfter(other) ? this : other;
  }

  public boolean isAfter(UInt256 other) {
    return compareTo(other) > 0;
  }

  /** Returns the value as a long, capped at {@code Long.MAX_VALUE}. */
  public long saturated() {
    return value.bitLength() < Long.SIZE ? value.longValue() : Long.MAX_VALUE;
  }

  @Override
  public int compareTo(UInt256 other) {
    return value.compareTo(other.value);
  }

  @Override
  public String toString() {
    return value.toString();
  }
}
