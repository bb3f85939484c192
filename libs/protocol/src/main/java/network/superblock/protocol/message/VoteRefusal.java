package network.superblock.protocol.message;

/**
 * Why a sequencer votes against an xT.
 *
 * @param detail for people: a revert reason, a transaction's hash; may be empty
 */
public record VoteRefusal(Cause cause, String detail) {

  public enum Cause {
    /** A transaction reverted or ran out of gas. */
    EXECUTION_FAILED,
    /** The client refuses a transaction: its signature, used nonce, fee, balance or chain ID. */
    INVALID_TRANSACTION,
    /** The xT writes to a chain that takes no part in it. */
    WRITE_TO_NON_PARTICIPANT,
    /** A message's label is not UTF-8 and cannot cross the wire. */
    LABEL_NOT_UTF8,
    /** A message that the xT waits for did not come in time. */
    MESSAGE_MISSING,
    /** The xT's gas limits do not fit what is left of the block. */
    BLOCK_FULL,
    /** The sequencer has not caught up with the publisher. */
    RECOVERING,
    /** The sequencer's execution client does not answer. */
    NODE_UNAVAILABLE,
    /** A new head, or an earlier xT of its bundle, changes a message that the xT has sent. */
    HEAD_MOVED,
    /** An earlier transaction of the same account must come first. */
    NONCE_TOO_HIGH
  }

  /** Says whether the xT may run again, because it did not cause the refusal. */
  public boolean isForNow() {
    return switch (cause) {
      case EXECUTION_FAILED, INVALID_TRANSACTION, WRITE_TO_NON_PARTICIPANT, LABEL_NOT_UTF8 -> false;
      case MESSAGE_MISSING, BLOCK_FULL, RECOVERING, NODE_UNAVAILABLE, HEAD_MOVED, NONCE_TOO_HIGH ->
          true;
    };
  }
}
