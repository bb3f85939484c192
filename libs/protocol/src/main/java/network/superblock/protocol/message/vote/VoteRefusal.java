package network.superblock.protocol.message.vote;

import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.mailbox.MailboxHeader;

/**
 * The reason why a sequencer votes to abort. Most of the content is untrusted, so the constructor
 * truncates every field. See docs/spec/messages.md, "Reasons".
 *
 * @param detail human-readable text; may be empty. See {@link UntrustedText} for its limits
 * @param transaction the transaction that caused the refusal, if any
 * @param revertData the first {@link #MAX_REVERT_DATA} bytes of the transaction's revert data
 * @param missingMessage the undelivered message that the leg tried to read, with the first {@link
 *     #MAX_LABEL} bytes of its label
 * @param missingTip how much more the leg must pay in tips, in total; zero for other causes
 */
public record VoteRefusal(
    Cause cause,
    String detail,
    Optional<LegTransaction> transaction,
    Bytes revertData,
    Optional<MailboxHeader> missingMessage,
    Wei missingTip) {

  public static final int MAX_REVERT_DATA = 1024;
  public static final int MAX_LABEL = 256;

  public enum Cause {
    /** A transaction reverted or ran out of gas, or the leg's messages differ from the plan. */
    EXECUTION_FAILED,
    /** The execution client rejects a transaction's signature, nonce, fee, balance or chain ID. */
    INVALID_TRANSACTION,
    /** The xT sends a mailbox message to a chain on which it has no leg. */
    WRITE_TO_NON_PARTICIPANT,
    /** A mailbox message's label is not UTF-8, so it cannot be serialized. */
    LABEL_NOT_UTF8,
    /** A leg of the xT reads a mailbox message that no other leg writes. */
    MESSAGE_MISSING,
    /** The xT's gas limits do not fit what is left of the block. */
    BLOCK_FULL,
    /** The sequencer is still catching up with the leader's Kafka log. */
    RECOVERING,
    /** The sequencer's execution client does not respond. */
    NODE_UNAVAILABLE,
    /**
     * The xT deviated from the queue's simulation, possibly because the rollup's state had changed
     * or other xTs ran before it in the block. The xT may be retried.
     */
    STALE_PLAN,
    /** A transaction of the leg has a higher nonce than its sender's next one. */
    NONCE_TOO_HIGH,
    /** The leg exceeds a per-leg limit, such as on gas, size or mailbox messages. */
    OVER_BUDGET,
    /** The leg's tips do not cover the fees of the coordinator's mailbox transactions. */
    TIPS_TOO_LOW,
    /** A transaction lacks the xT's binding entry, or carries a wrong one. */
    BAD_BINDING,
    /** The next block's timestamp would be after the xT's deadline. */
    DEADLINE_PASSED,
    /** The coordinator's mailbox call before or after the legs failed; the rollup is at fault. */
    MAILBOX_FAILED,
    /** The trial execution missed the block's deadline, due to a slow leg or a slow machine. */
    TOO_SLOW,
    /** The leg is excluded for now by the operator's minimum tip, xT quota or batcher throttle. */
    OPERATOR_POLICY
  }

  /**
   * The transaction of a leg that made its rollup vote to abort.
   *
   * @param index its position in the leg, from 0
   */
  public record LegTransaction(int index, Hash32 hash) {
    public LegTransaction {
      if (index < 0) {
        throw new IllegalArgumentException("a transaction's index must not be negative");
      }
    }
  }

  public VoteRefusal {
    detail = UntrustedText.clean(detail);
    revertData = cut(revertData, MAX_REVERT_DATA);
    missingMessage = missingMessage.map(it -> it.withLabel(cut(it.label(), MAX_LABEL)));
    if (missingTip.amount().bitLength() > 256) {
      throw new IllegalArgumentException("the missing tip exceeds 256 bits");
    }
  }

  /** Creates the reason for an abort vote from only a cause and a description. */
  public VoteRefusal(Cause cause, String detail) {
    this(cause, detail, Optional.empty(), Bytes.EMPTY, Optional.empty(), Wei.ZERO);
  }

  /**
   * Returns a copy of this reason for an abort vote that names the transaction at fault.
   *
   * @param index its position in the leg, from 0
   * @param raw the signed transaction, encoded as in EIP-2718
   */
  public VoteRefusal withTransaction(int index, Bytes raw) {
    return withTransaction(new LegTransaction(index, Keccak256.hash(raw)));
  }

  public VoteRefusal withTransaction(LegTransaction named) {
    return new VoteRefusal(
        cause, detail, Optional.of(named), revertData, missingMessage, missingTip);
  }

  public VoteRefusal withDetail(String words) {
    return new VoteRefusal(cause, words, transaction, revertData, missingMessage, missingTip);
  }

  public VoteRefusal withRevertData(Bytes data) {
    return new VoteRefusal(cause, detail, transaction, data, missingMessage, missingTip);
  }

  public VoteRefusal withMissingMessage(MailboxHeader header) {
    return new VoteRefusal(cause, detail, transaction, revertData, Optional.of(header), missingTip);
  }

  public VoteRefusal withMissingTip(Wei amount) {
    return new VoteRefusal(cause, detail, transaction, revertData, missingMessage, amount);
  }

  /** Creates the abort reason for a leg that reads a mailbox message that is never delivered. */
  public static VoteRefusal waitingFor(MailboxHeader header) {
    return new VoteRefusal(Cause.MESSAGE_MISSING, "it waits for " + header.text())
        .withMissingMessage(header);
  }

  /** Returns true if the xT may be retried, because the abort vote was not its fault. */
  public boolean isTransient() {
    return switch (cause) {
      case EXECUTION_FAILED,
          INVALID_TRANSACTION,
          WRITE_TO_NON_PARTICIPANT,
          LABEL_NOT_UTF8,
          OVER_BUDGET,
          TIPS_TOO_LOW,
          BAD_BINDING,
          DEADLINE_PASSED,
          MESSAGE_MISSING ->
          false;
      case BLOCK_FULL,
          RECOVERING,
          NODE_UNAVAILABLE,
          STALE_PLAN,
          NONCE_TOO_HIGH,
          MAILBOX_FAILED,
          TOO_SLOW,
          OPERATOR_POLICY ->
          true;
    };
  }

  private static Bytes cut(Bytes bytes, int size) {
    return bytes.size() <= size ? bytes : bytes.slice(0, size);
  }
}
