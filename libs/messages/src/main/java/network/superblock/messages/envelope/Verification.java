package network.superblock.messages.envelope;

import network.superblock.messages.Sender;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;

/** The result of verifying a record. */
public sealed interface Verification {

  /**
   * The sender signed the message for this topic and may write it there.
   *
   * @param term the writer's term where one is claimed, 0 elsewhere
   */
  record Verified(ProtocolMessage message, Sender sender, Term term) implements Verification {}

  /** The record is counted and goes to the dead-letter topic. */
  record Refused(Fault reason, String detail) implements Verification {}

  /** The kinds of refusal; their names are metric labels. */
  enum Fault {
    /** Larger than the topic allows. */
    TOO_LARGE,
    /** A header of the envelope is missing, repeated or not canonical. */
    BAD_HEADER,
    /** The sender's role may not write such a message to this topic. */
    NOT_ALLOWED_HERE,
    /** The key is not, or no longer, one of the sender's. */
    UNKNOWN_KEY,
    /** The signature is not by the named key over this record. */
    BAD_SIGNATURE,
    /** The value is no message of this protocol. */
    MALFORMED,
    /** The value's sender or type is not the one that the headers name. */
    HEADER_MISMATCH,
    /** The message speaks for another chain, replica or term than its sender's. */
    IMPERSONATION,
    /** A sequencer's block comes without a head that a key of this sequencer has signed. */
    BAD_HEAD_SIGNATURE,
    /** The record has the wrong key for its message, so it may be in the wrong partition. */
    WRONG_RECORD_KEY
  }
}
