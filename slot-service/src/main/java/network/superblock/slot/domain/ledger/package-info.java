/**
 * Tracks which xTs are committed and which blocks are accepted, and chooses what settles.
 *
 * <p>After a rewind of an OP rollup, {@link LedgerVerdicts} moves its head back. The lost xTs are
 * outstanding again, so the usual rules hold the rollup up. A broken xT puts its pairs into {@link
 * Suspensions}, and each superblock names these pairs.
 */
package network.superblock.slot.domain.ledger;
