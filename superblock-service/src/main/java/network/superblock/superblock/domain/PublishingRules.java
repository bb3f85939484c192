package network.superblock.superblock.domain;

/**
 * The batching and replacement settings for the publisher's L1 transactions.
 *
 * @param maxBatch the maximum number of superblocks per transaction
 * @param replaceAfter how many L1 blocks a transaction may be pending before a fee bump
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
