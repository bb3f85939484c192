/**
 * Runs slots and decides xTs. See docs/protocol.md, "The publisher".
 *
 * <p>This package holds {@link Publisher} and its table. No subpackage depends on it.
 */
package network.superblock.protocol.slot;
