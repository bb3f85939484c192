/**
 * Tracks which xTs are committed and which blocks are accepted, and chooses what settles.
 *
 * <p>After an OP Stack rollup reorgs, {@link LedgerVerdicts} moves its head back, and the rollup
 * cannot settle until it includes the dropped xTs again. If it abandons an xT, {@link Suspensions}
 * stops further xTs between that xT's rollups. Each superblock lists the suspended pairs.
 */
package network.superblock.slot.domain.ledger;
