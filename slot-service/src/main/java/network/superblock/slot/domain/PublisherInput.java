package network.superblock.slot.domain;

import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;

/** An event for the publisher's state machine, such as a Kafka record or a timer. */
public sealed interface PublisherInput {

  /**
   * Signals that the slot topic is read from offset 0. Precedes any {@link LogRead}, and is not
   * sent if reading starts at a later offset.
   */
  record LogIsWhole() implements PublisherInput {}

  /** A record written by the leader, which may be this replica, was read from the slot topic. */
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

  /** Kafka has acknowledged this replica's last write to the slot topic. */
  record Appended() implements PublisherInput {}

  /** Kafka did not acknowledge the last write to the slot topic, but may have stored any of it. */
  record AppendFailed() implements PublisherInput {}

  /** A timer has fired, possibly earlier than the publisher requested. */
  record TimePassed() implements PublisherInput {}
}
