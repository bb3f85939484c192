package network.superblock.messages.log;

import java.time.Instant;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.SlotRecord;

/**
 * A slot topic record whose writer was the leader at the time of writing.
 *
 * @param offset the Kafka offset, the same for every consumer
 * @param timestamp the record's timestamp, from which protocol timeouts are measured
 * @param after the position from which to resume reading; store it atomically with the record's
 *     effects
 */
public record SlotEntry(
    long offset, Instant timestamp, Leader leader, SlotRecord record, SlotLogPosition after) {}
