package network.superblock.superblock.l1;

import java.math.BigInteger;

/**
 * The result of a mined transaction.
 *
 * @param gasUsed in gas
 * @param gasPrice what each gas cost, in wei
 */
public record L1Receipt(boolean succeeded, long gasUsed, long gasPrice) {

  public BigInteger cost() {
    return BigInteger.valueOf(gasUsed).multiply(BigInteger.valueOf(gasPrice));
  }
}
