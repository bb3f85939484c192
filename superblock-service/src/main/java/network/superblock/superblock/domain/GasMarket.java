package network.superblock.superblock.domain;

/**
 * The current gas prices on L1, in wei.
 *
 * @param baseFee of the newest block
 * @param priorityFee what the node suggests on top of it
 */
public record GasMarket(long baseFee, long priorityFee) {

  public GasMarket {
    if (baseFee < 0 || priorityFee < 0) {
      throw new IllegalArgumentException("a fee is not negative: " + baseFee + ", " + priorityFee);
    }
  }
}
