/** Traces the legs of an xT, and joins them into one decoded call tree. See docs/apps/debug.md. */
package network.superblock.xtqueue.trace;
