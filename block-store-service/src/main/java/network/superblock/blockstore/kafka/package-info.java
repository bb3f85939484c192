/** Reads the block store's input topics and writes its verdicts. */
package network.superblock.blockstore.kafka;
