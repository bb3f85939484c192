/** Looks for leaks under a long load. */
package network.superblock.acceptance.soak;
