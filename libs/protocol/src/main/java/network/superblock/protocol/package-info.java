/** Defines the shared value types, such as chain ids, slots, hashes and xT ids. */
package network.superblock.protocol;
