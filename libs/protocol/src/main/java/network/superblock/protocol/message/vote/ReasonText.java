package network.superblock.protocol.message.vote;

import static java.util.stream.Collectors.joining;

import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.message.vote.Decision.AbortReason;

/** Formats abort reasons as human-readable text. */
public final class ReasonText {

  private ReasonText() {}

  /** Describes an abort reason as a lower-case clause that can follow a colon. */
  public static String of(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown v ->
          "rollup " + v.chain() + " voted against it because " + of(v.refusal());
      case AbortReason.MailboxMismatch m ->
          ("between rollups %s and %s a message was written and not read, or the messages were"
                  + " read in another order than they were written")
              .formatted(m.one(), m.other());
      case AbortReason.RootsDiffer r ->
          "rollups %s and %s have voted with different mailbox roots".formatted(r.one(), r.other());
      case AbortReason.CandidateRejected r ->
          "the candidate block of rollup %s is not valid: %s"
              .formatted(r.chain(), UntrustedText.clean(r.fault()));
      case AbortReason.TimedOut t ->
          "the time ran out without a counted vote from "
              + t.unresponsive().stream().map(chain -> "rollup " + chain).collect(joining(", "));
      case AbortReason.CutOff _ -> "the slot was sealed";
      case AbortReason.LeaderChanged _ -> "the publisher's leader changed";
    };
  }

  /** Describes why a rollup voted to abort, as a clause that can follow "because". */
  public static String of(VoteRefusal refusal) {
    var transaction =
        refusal.transaction().map(it -> "transaction " + it.index()).orElse("a transaction");
    var cause =
        switch (refusal.cause()) {
          case EXECUTION_FAILED -> transaction + " failed";
          case INVALID_TRANSACTION -> transaction + " is not valid";
          case WRITE_TO_NON_PARTICIPANT -> "the leg writes to a rollup that takes no part";
          case LABEL_NOT_UTF8 -> "a message's label is not UTF-8";
          case MESSAGE_MISSING -> "a message did not come";
          case BLOCK_FULL -> "the block is full";
          case RECOVERING -> "the sequencer has not caught up";
          case NODE_UNAVAILABLE -> "the execution client is not available";
          case STALE_PLAN -> "the state changed after it was planned";
          case NONCE_TOO_HIGH -> "the nonce of " + transaction + " is too high";
          case OVER_BUDGET -> "the leg exceeds a limit";
          case TIPS_TOO_LOW ->
              refusal.missingTip().equals(Wei.ZERO)
                  ? "the fees are too low"
                  : "the tips are " + refusal.missingTip() + " wei too low";
          case BAD_BINDING -> "the xT's binding is not valid";
          case DEADLINE_PASSED -> "the deadline has passed";
          case OPERATOR_POLICY -> "the rollup does not take such a leg now";
          case TOO_SLOW -> "the trial ran out of time";
          case MAILBOX_FAILED -> "the rollup's mailbox does not work";
        };
    return refusal.detail().isEmpty() ? cause : cause + ": " + refusal.detail();
  }
}
