package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import network.superblock.ethereum.Bytes;

/**
 * The prices that an OP Stack rollup charges beside gas: the L1 data fee and the operator fee. See
 * the OP Stack specification, "Fjord L1-Cost fee changes" and "Operator Fee".
 *
 * @param perMillionBytes the L1 data fee for a million bytes after compression
 * @param perMillionGas the operator fee for a million gas
 * @param perTransaction the fixed part of the operator fee
 */
public record L1Fees(Wei perMillionBytes, Wei perMillionGas, Wei perTransaction) {

  /** No L1 data fee and no operator fee, for a rollup that charges only for gas. */
  public static final L1Fees NONE = new L1Fees(Wei.ZERO, Wei.ZERO, Wei.ZERO);

  private static final long MILLION = 1_000_000;
  private static final int ISTHMUS_SIZE = 176;

  // Fjord's linear estimate of compressed size from FastLZ size, in millionths of a byte.
  private static final long SIZE_INTERCEPT = -42_585_600;
  private static final long SIZE_PER_BYTE = 836_500;
  private static final long SMALLEST_SIZE = 100 * MILLION;

  /**
   * Reads the L1 data fee and operator fee parameters from a block's L1 attributes deposit.
   *
   * @throws IllegalArgumentException if it is older than the fork Isthmus
   */
  public static L1Fees of(Bytes l1Attributes) {
    if (l1Attributes.size() < ISTHMUS_SIZE) {
      throw new IllegalArgumentException("the rollup has not reached the fork Isthmus");
    }
    var calldata = number(l1Attributes, 4, 8).multiply(number(l1Attributes, 36, 68));
    var blob = number(l1Attributes, 8, 12).multiply(number(l1Attributes, 68, 100));
    // Jovian changes the operator fee scalar's unit. Detect it by the L1 attributes' length.
    var unit = l1Attributes.size() == ISTHMUS_SIZE ? 1 : 100 * MILLION;
    return new L1Fees(
        new Wei(calldata).times(16).plus(new Wei(blob)),
        new Wei(number(l1Attributes, 164, 168)).times(unit),
        new Wei(number(l1Attributes, 168, 176)));
  }

  /**
   * Returns an upper bound for a transaction's L1 data fee and operator fee.
   *
   * @param size of the signed transaction, in bytes
   * @param gas the gas that it uses
   */
  public Wei atMost(long size, long gas) {
    return divided(perMillionBytes.times(millionthsOfBytes(size)), MILLION * MILLION)
        .plus(divided(perMillionGas.times(gas), MILLION))
        .plus(perTransaction);
  }

  /** Returns an upper bound for the balance that the sender needs for L1 data and operator fees. */
  public Wei atMost(SignedTransaction signed) {
    return atMost(signed.raw().size(), signed.body().gasLimit());
  }

  /** Returns an upper bound for the estimated compressed size of a transaction of this size. */
  public static long largestCompressed(long size) {
    return millionthsOfBytes(size) / MILLION;
  }

  private static long millionthsOfBytes(long size) {
    // In the worst case, FastLZ compression adds one byte per 32 bytes of input.
    var compressed = size + Math.ceilDiv(size, 32);
    return Math.max(SMALLEST_SIZE, SIZE_INTERCEPT + SIZE_PER_BYTE * compressed);
  }

  private static Wei divided(Wei amount, long divisor) {
    return new Wei(amount.amount().divide(BigInteger.valueOf(divisor)));
  }

  private static BigInteger number(Bytes bytes, int from, int to) {
    return new BigInteger(1, bytes.slice(from, to).toArray());
  }
}
