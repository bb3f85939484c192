/**
 * Checks and stores superblocks, publishes them on L1 and tracks their status there.
 *
 * <p>The service stores a superblock, with its offset in the slot topic, before it publishes it. It
 * stores each signed transaction before sending it, each L1 event before announcing it, and each
 * mismatch before publishing anything else. Only the leading replica may write.
 */
package network.superblock.superblock;
