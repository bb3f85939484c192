package network.superblock.messages.envelope;

import network.superblock.messages.Sender;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;

/** The result of verifying a record. */
public sealed interface Verification {

  /**
   * The sender signed the message for this topic and may write it there.
   *
   * @param term the writer's leadership term, or 0 if it has none
   */
  record Verified(ProtocolMessage message, Sender sender, Term term) implements Verification {}

  /** A rejected record, which is counted in a metric and sent to the dead-letter topic. */
  record Refused(Fault reason, String detail) implements Verification {}

  /** The reasons for rejecting a record. Their names are metric labels. */
  enum Fault {
    /** The record exceeds the topic's size limit. */
    TOO_LARGE,
    /** A header of the envelope is missing, repeated or not canonical. */
    BAD_HEADER,
    /** The sender's role may not write such a message to this topic. */
    NOT_ALLOWED_HERE,
    /** The signing key is not currently registered for the sender. */
    UNKNOWN_KEY,
    /** The signature does not match the record and the declared key. */
    BAD_SIGNATURE,
    /** The record's value is not a valid protocol message. */
    MALFORMED,
    /** The value's sender or type is not the one that the headers name. */
    HEADER_MISMATCH,
    /** The message names a chain, replica or term other than its sender's. */
    IMPERSONATION,
    /** A block's head signature is missing, or was not made with its sequencer's key. */
    BAD_HEAD_SIGNATURE,
    /** The record has the wrong key for its message, so it may be in the wrong partition. */
    WRONG_RECORD_KEY
  }
}
