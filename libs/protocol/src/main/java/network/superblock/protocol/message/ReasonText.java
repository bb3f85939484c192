package network.superblock.protocol.message;

import static java.util.stream.Collectors.joining;

import network.superblock.protocol.message.Decision.AbortReason;

/** Describes abort reasons in words. */
public final class ReasonText {

  private ReasonText() {}

  public static String of(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown v ->
          "chain " + v.chain() + " voted against it: " + v.refusal().cause() + detail(v);
      case AbortReason.MailboxMismatch m ->
          "mailbox_mismatch between chains " + m.one() + " and " + m.other();
      case AbortReason.CandidateRejected r ->
          "the candidate block of chain " + r.chain() + " is not valid: " + r.fault();
      case AbortReason.TimedOut t ->
          "timeout, no counted vote from "
              + t.silent().stream().map(Object::toString).collect(joining(", "));
      case AbortReason.CutOff _ -> "the slot was sealed";
      case AbortReason.LeaderChanged _ -> "the publisher's leader changed";
    };
  }

  private static String detail(AbortReason.VotedDown votedDown) {
    var detail = votedDown.refusal().detail();
    return detail.isEmpty() ? "" : " (" + detail + ")";
  }
}
