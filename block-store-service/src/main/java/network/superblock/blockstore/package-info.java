/**
 * The block store checks each L2 block, gives a verdict on it, and stores and serves the accepted
 * ones. See docs/protocol.md, "Verdicts".
 *
 * <p>It commits a verdict to Postgres, with its block and the offsets that it has read, before it
 * writes the verdict to Kafka.
 */
package network.superblock.blockstore;
