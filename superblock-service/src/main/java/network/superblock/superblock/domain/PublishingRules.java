package network.superblock.superblock.domain;

/**
 * How the publisher's L1 transactions follow each other.
 *
 * @param maxBatch how many waiting superblocks go into one transaction
 * @param replaceAfter how many L1 blocks a transaction may wait before another with a higher fee
 *     takes its place
 */
public record PublishingRules(int maxBatch, int replaceAfter, FeeRules fees) {

  public PublishingRules {
    if (maxBatch < 1 || maxBatch > 64) {
      throw new IllegalArgumentException("1 to 64 superblocks in a transaction, not " + maxBatch);
    }
    if (replaceAfter < 1) {
      throw new IllegalArgumentException("replace after at least 1 block, not " + replaceAfter);
    }
  }
}
