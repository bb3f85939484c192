package network.superblock.messages.log;

import java.time.Instant;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;

/**
 * A verified record: its sender signed it for this topic and may write it there.
 *
 * @param timestamp the record's time, the same for every reader
 * @param term the writer's leadership term, or 0 if it has none
 */
public record ReceivedRecord(
    Topic topic,
    int partition,
    long offset,
    Instant timestamp,
    Sender sender,
    Term term,
    ProtocolMessage message) {}
