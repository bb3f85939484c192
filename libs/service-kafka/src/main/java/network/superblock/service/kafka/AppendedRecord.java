package network.superblock.service.kafka;

import java.time.Instant;
import network.superblock.messages.Topic;

/**
 * The position of an acknowledged record.
 *
 * @param timestamp the record's time, which every reader sees
 */
public record AppendedRecord(Topic topic, int partition, long offset, Instant timestamp) {}
