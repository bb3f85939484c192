package network.superblock.messages.log;

import java.time.Instant;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.SlotRecord;

/**
 * A record of the slot topic that was written by the leader of its time.
 *
 * @param offset where it stands; the same for every reader
 * @param timestamp the record's time, from which its timers run
 * @param after the position after this record; store it together with the record's effects
 */
public record SlotEntry(
    long offset, Instant timestamp, Leader leader, SlotRecord record, SlotLogPosition after) {}
