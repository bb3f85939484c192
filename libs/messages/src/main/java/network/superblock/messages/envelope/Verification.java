package network.superblock.messages.envelope;

import network.superblock.messages.Sender;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;

/** The result of verifying a Kafka record's signature, sender and content. */
public sealed interface Verification {

  /**
   * A Kafka record with a valid signature, whose sender may write it to its topic.
   *
   * @param term the writer's leadership term, or 0 if it has none
   */
  record Verified(ProtocolMessage message, Sender sender, Term term) implements Verification {}

  /** A rejected record, which is counted in a metric and sent to the dead-letter topic. */
  record Refused(Fault reason, String detail) implements Verification {}

  /** The reasons for rejecting a Kafka record. Their names are metric labels. */
  enum Fault {
    /** The Kafka record exceeds its topic's size limit. */
    TOO_LARGE,
    /** A required header of the Kafka record is missing, repeated or not canonically encoded. */
    BAD_HEADER,
    /** The sending service may not write this message type to this Kafka topic. */
    NOT_ALLOWED_HERE,
    /** The Kafka record's signing key is not currently registered on L1 for its sender. */
    UNKNOWN_KEY,
    /** The Kafka record's signature is not valid for the signing key named in its headers. */
    BAD_SIGNATURE,
    /**
     * The record is authentic, but a later release wrote it in a format that this one cannot read.
     */
    NEWER_FORMAT,
    /** The record's value is not a valid protocol message. */
    MALFORMED,
    /** The sender or message type in a Kafka record's value differs from that in its headers. */
    HEADER_MISMATCH,
    /** The Kafka message claims a chain, replica or leadership term that is not its sender's. */
    IMPERSONATION,
    /** The block is not signed with its sequencer's key. */
    BAD_HEAD_SIGNATURE,
    /** The Kafka partition key is not the one that the record's message requires. */
    WRONG_RECORD_KEY
  }
}
