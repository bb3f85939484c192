package network.superblock.protocol.block;

import java.util.Locale;

/** The rule that a rejected block breaks. */
public enum BlockFault {
  /** Another block is already accepted at this height. */
  HEIGHT_TAKEN,
  /** The parent hash in the message or header is not the rollup's last accepted block. */
  WRONG_PARENT,
  /** The block number in the message or header is not the parent's number plus one. */
  WRONG_NUMBER,
  /** The block is not a well-formed Ethereum block, or has ommers or withdrawals. */
  MALFORMED_BLOCK,
  /** The header's hash differs from the block hash in the message. */
  WRONG_HASH,
  /** The block's timestamp is not later than its parent's. */
  WRONG_TIMESTAMP,
  /** The block's timestamp is too far in the future. */
  FROM_THE_FUTURE,
  /** The block's timestamp is outside its declared slot. */
  WRONG_SLOT,
  /** The block header's transactions root does not match the block's transactions. */
  WRONG_TRANSACTIONS_ROOT,
  /**
   * The receipts sent with the block are malformed, omit a transaction of an xT, or have a Merkle
   * proof of the wrong length.
   */
  MALFORMED_RECEIPTS,
  /** The block header's receipts root does not match the receipts sent with the block. */
  WRONG_RECEIPTS_ROOT,
  /** The block contains an xT that is not committed, or is already in an earlier block. */
  NOT_DECIDED,
  /** A committed xT is missing from the block, incomplete or in the wrong position. */
  MISSING_XT,
  /** A transaction of an xT in the block lacks the xT's binding. */
  UNBOUND_XT,
  /** The block's timestamp is after the deadline of one of its xTs. */
  DEADLINE_PASSED,
  /** A transaction of an xT has failed. */
  FAILED_XT_TRANSACTION,
  /** A transaction of an xT appears twice in the block. */
  STRAY_XT_TRANSACTION,
  /**
   * The block has a coordinator call to the mailbox's {@code begin} or {@code end} outside its top,
   * or more such calls than its xTs require.
   */
  STRAY_COORDINATOR_CALL,
  /** The block has a mailbox message outside any xT, or for a chain where its xT has no leg. */
  STRAY_MESSAGE,
  /** An xT's mailbox messages in the block differ from those in its candidate block. */
  WRONG_MESSAGES,
  /** The block does not come with exactly the storage proofs that its xTs require. */
  WRONG_PROOFS,
  /** A Merkle proof of the mailbox's state does not match the block's state root. */
  INVALID_PROOF,
  /** The mailbox's roots do not match the messages of the block's xTs. */
  WRONG_MAILBOX,
  /** The block contains xTs, but the mailbox address does not have the expected bytecode. */
  WRONG_MAILBOX_CODE,

  /** An OP candidate block's L1 origin is too recent to be safe from an ordinary L1 reorg. */
  SHALLOW_L1_ORIGIN,
  /** The block store's execution client re-executed the block and got a different result. */
  INVALID_EXECUTION,
  /** A rewind's common ancestor is below the rollup's finalized block. */
  BELOW_FINALIZED,
  /** A standalone rollup reported a reorg, or a reorg's common ancestor was never accepted. */
  INVALID_REWIND;

  /**
   * Returns true if the block was invalid because of how it includes or executes xTs, rather than,
   * for example, a malformed header or a bad proof.
   */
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

  /** Returns the violated rule's stable name, as used in verdicts and metrics. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
