package network.superblock.slot.domain;

import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;

/** An input of a publisher replica. */
public sealed interface PublisherInput {

  /**
   * Signals that the slot topic is read from offset 0. Precedes any {@link LogRead}, and is not
   * sent if reading starts at a later offset.
   */
  record LogIsWhole() implements PublisherInput {}

  /**
   * A record of the slot topic has passed the {@link
   * network.superblock.protocol.leadership.LeaderFilter}. The replica also reads its own records.
   */
  record LogRead(SlotRecord record) implements PublisherInput {}

  /**
   * The replica has read the slot topic up to the end offset seen at startup.
   *
   * @param term the last leader's term; 0 if there has been no leader
   */
  record LogCaughtUp(Term term) implements PublisherInput {}

  /** A new record of the heartbeat topic was read. */
  record HeartbeatRead(Term term) implements PublisherInput {}

  /**
   * A message was read from an input topic: a vote, offer, verdict or settlement event. Other
   * messages are delivered too, to advance the offsets.
   *
   * @param term the leader term that read the message; inputs of other terms are ignored
   * @param partition the topic partition, as {@code topic-partition}
   * @param offset the message's offset in the partition
   */
  record InputRead(Term term, String partition, long offset, ProtocolMessage message)
      implements PublisherInput {}

  /** The new leader has read the input topics up to the end offsets seen when it took over. */
  record InputsCaughtUp(Term term) implements PublisherInput {}

  /** Kafka has acknowledged the last batch. */
  record Appended() implements PublisherInput {}

  /** Kafka did not acknowledge the last batch. Some, all or none of it may be in the log. */
  record AppendFailed() implements PublisherInput {}

  /** A timer has fired, possibly earlier than the publisher requested. */
  record TimePassed() implements PublisherInput {}
}
