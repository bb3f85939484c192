/** The block store's records: blocks, and its copy of the slot topic. */
package network.superblock.api.block;
