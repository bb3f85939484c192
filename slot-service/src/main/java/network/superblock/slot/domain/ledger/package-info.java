/**
 * Tracks which xTs are committed and which blocks are accepted, and chooses what settles.
 *
 * <p>After an OP rollup rewinds, {@link LedgerVerdicts} moves its head back. The lost xTs are
 * outstanding again, which blocks the rollup's settlement. A broken xT adds its rollup pairs to
 * {@link Suspensions}, and each superblock lists these pairs.
 */
package network.superblock.slot.domain.ledger;
