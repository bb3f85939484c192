package network.superblock.superblock.l1;

/**
 * The result of a mined transaction.
 *
 * @param gasUsed in gas
 * @param gasPrice what each gas cost, in wei
 */
public record L1Receipt(boolean succeeded, long gasUsed, long gasPrice) {}
