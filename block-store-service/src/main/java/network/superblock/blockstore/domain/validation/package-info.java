/**
 * Checks a single block against its evidence: receipts, mailbox proofs and the expected xTs. {@link
 * BlockValidation} is the entry point.
 */
package network.superblock.blockstore.domain.validation;
