package network.superblock.api.block;

import java.time.Instant;
import network.superblock.ethereum.Bytes;

/**
 * A record of the slot topic, from the block store's copy. Its signature is not checked.
 *
 * @param offset its offset in the topic
 * @param at its timestamp in Kafka
 * @param record its key, value and headers, as a batch of one record in Kafka's own format
 */
public record CopiedRecord(long offset, Instant at, Bytes record) {}
