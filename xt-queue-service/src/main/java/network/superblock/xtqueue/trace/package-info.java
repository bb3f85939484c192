/**
 * Traces the legs of an xT, and joins them into one decoded call tree. See docs/apps/testing.md.
 */
package network.superblock.xtqueue.trace;
