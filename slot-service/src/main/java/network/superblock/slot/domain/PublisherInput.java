package network.superblock.slot.domain;

import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;

/** An input of a publisher replica. */
public sealed interface PublisherInput {

  /**
   * The reader starts at the slot topic's very first record. This comes before any {@link LogRead},
   * and not at all if the reader starts elsewhere.
   */
  record LogIsWhole() implements PublisherInput {}

  /**
   * A record of the slot topic has passed the {@link
   * network.superblock.protocol.leadership.LeaderFilter}. The replica also reads its own records.
   */
  record LogRead(SlotRecord record) implements PublisherInput {}

  /**
   * The slot topic was read up to the end that it had when the reading began.
   *
   * @param term the last leader's; 0 before the first
   */
  record LogCaughtUp(Term term) implements PublisherInput {}

  /** A new record of the heartbeat topic was read. */
  record HeartbeatRead(Term term) implements PublisherInput {}

  /**
   * A message of an input topic was read: votes, offers, verdicts, settlement events. The topics'
   * other messages are handed over too, to advance the offsets.
   *
   * @param term the leadership that reads it; another one's inputs change nothing
   * @param partition the topic partition, as {@code topic-partition}
   * @param offset its place there
   */
  record InputRead(Term term, String partition, long offset, ProtocolMessage message)
      implements PublisherInput {}

  /** The input topics were read up to the ends that they had when the term began to read them. */
  record InputsCaughtUp(Term term) implements PublisherInput {}

  /** Kafka has acknowledged the last batch. */
  record Appended() implements PublisherInput {}

  /** Kafka did not acknowledge the last batch. Some, all or none of it may be in the log. */
  record AppendFailed() implements PublisherInput {}

  /** Time has passed. This may also come before the time that the publisher asked for. */
  record TimePassed() implements PublisherInput {}
}
