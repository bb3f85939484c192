package network.superblock.protocol.block;

import java.util.Locale;

/** The rule that a rejected block breaks. */
public enum BlockFault {
  /** Another block of its height is accepted. */
  HEIGHT_TAKEN,
  /** Its parent is not the rollup's last accepted block, in the message or in the header. */
  WRONG_PARENT,
  /** Its number is not the one after its parent's, in the message or in the header. */
  WRONG_NUMBER,
  /** It is not an Ethereum block without ommers and withdrawals. */
  MALFORMED_BLOCK,
  /** The hash of its header is not the hash in the message. */
  WRONG_HASH,
  /** Its timestamp is not later than its parent's. */
  WRONG_TIMESTAMP,
  /** It was sent long before its timestamp. */
  FROM_THE_FUTURE,
  /** Its timestamp does not lie in the slot that it names. */
  WRONG_SLOT,
  /** The header's transactions root is not that of the body. */
  WRONG_TRANSACTIONS_ROOT,
  /** A receipt cannot be read, or the top lacks one, or their proof has the wrong length. */
  MALFORMED_RECEIPTS,
  /** The header's receipts root is not that of the receipts. */
  WRONG_RECEIPTS_ROOT,
  /** It holds an xT that is not decided 1, or that an earlier block holds. */
  NOT_DECIDED,
  /** An xT that is decided 1 is not in it, whole and in its place. */
  MISSING_XT,
  /** The transactions of one of its xTs do not all carry the xT's binding. */
  UNBOUND_XT,
  /** Its timestamp is after the deadline of one of its xTs. */
  DEADLINE_PASSED,
  /** A transaction of an xT has failed. */
  FAILED_XT_TRANSACTION,
  /** A transaction of one of its xTs appears twice. */
  STRAY_XT_TRANSACTION,
  /** The coordinator opens or closes the mailbox outside the top, or more often than it must. */
  STRAY_COORDINATOR_CALL,
  /** A mailbox message is outside the xTs, or names a chain that takes no part in its xT. */
  STRAY_MESSAGE,
  /** An xT has exchanged other messages than in the candidate block that was voted on. */
  WRONG_MESSAGES,
  /** The evidence does not hold exactly the proofs that the block's xTs ask for. */
  WRONG_PROOFS,
  /** A proof does not verify under the block's state root. */
  INVALID_PROOF,
  /** The mailbox folded other messages than those of the xTs. */
  WRONG_MAILBOX,
  /** It holds xTs, and the account at the mailbox's address does not have the mailbox's code. */
  WRONG_MAILBOX_CODE,

  /** It is a candidate block of an OP rollup, and an ordinary reorg could take its L1 origin. */
  SHALLOW_L1_ORIGIN,
  /** The verifying client executed the block and got a different result. */
  INVALID_EXECUTION,
  /** A rewind names a common block below the rollup's finalized block. */
  BELOW_FINALIZED,
  /**
   * A rewind comes from a rollup on our own clock, or names no accepted block as the common one.
   */
  INVALID_REWIND;

  /** Says whether the block itself breaks an xT, as opposed to being malformed or unproven. */
  public boolean breaksAnXt() {
    return switch (this) {
      case HEIGHT_TAKEN,
          NOT_DECIDED,
          UNBOUND_XT,
          DEADLINE_PASSED,
          MISSING_XT,
          FAILED_XT_TRANSACTION,
          STRAY_XT_TRANSACTION,
          STRAY_COORDINATOR_CALL,
          STRAY_MESSAGE,
          WRONG_MESSAGES,
          WRONG_MAILBOX ->
          true;
      case WRONG_PARENT,
          WRONG_NUMBER,
          MALFORMED_BLOCK,
          WRONG_HASH,
          WRONG_TIMESTAMP,
          FROM_THE_FUTURE,
          WRONG_SLOT,
          WRONG_TRANSACTIONS_ROOT,
          MALFORMED_RECEIPTS,
          WRONG_RECEIPTS_ROOT,
          WRONG_PROOFS,
          INVALID_PROOF,
          WRONG_MAILBOX_CODE,
          SHALLOW_L1_ORIGIN,
          INVALID_EXECUTION,
          BELOW_FINALIZED,
          INVALID_REWIND ->
          false;
    };
  }

  /** Returns the stable name in messages and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
