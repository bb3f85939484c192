package network.superblock.xtqueue.xt;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.protocol.message.ReasonText;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.message.VoteRefusal.LegTransaction;
import network.superblock.protocol.queue.XtEvent;
import network.superblock.protocol.queue.XtTransition;
import network.superblock.service.http.ProtocolJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Why an xT was aborted or queued again, as users and the store see it.
 *
 * @param summary the whole reason in one sentence, for people
 * @param chains the rollups that it is about: those that voted against it, disagreed or were silent
 * @param cause of a vote against it
 * @param detail the voter's own words, or the rule that a candidate block breaks
 * @param transaction the transaction of that rollup's leg that caused the vote
 * @param revertData the start of what that transaction reverted with
 * @param missingMessage the message that the leg asked for and did not get
 * @param missingTip how many more wei the leg must pay in tips, in total
 * @param blamed only if its bundle was put off: whether this xT caused that
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record XtReason(
    Kind kind,
    String summary,
    List<ChainId> chains,
    VoteRefusal.@Nullable Cause cause,
    @Nullable String detail,
    @Nullable BlamedTransaction transaction,
    @Nullable Bytes revertData,
    @Nullable MailboxHeader missingMessage,
    @Nullable Wei missingTip,
    @Nullable Boolean blamed) {

  private static final JsonMapper JSON = JsonMapper.builder().addModule(new ProtocolJson()).build();

  /** The names are part of the API. */
  public enum Kind {
    VOTED_DOWN,
    MAILBOX_MISMATCH,
    TIMEOUT,
    CANDIDATE_REJECTED,
    CUTOVER,
    LEADER_CHANGED,
    /** The superblock that held it was rolled back on L1. */
    ROLLED_BACK,
    /** A rewind of an OP rollup has dropped its block. The rollup puts it back. */
    REWOUND,
    /** An OP rollup could not put it back. */
    BROKEN
  }

  /**
   * Names a transaction by its place in the leg, from 0.
   *
   * @param hash absent if the transaction is not signed yet
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record BlamedTransaction(int index, @Nullable Hash32 hash) {

    static BlamedTransaction of(LegTransaction named) {
      return new BlamedTransaction(
          named.index(), named.hash().equals(Hash32.ZERO) ? null : named.hash());
    }

    LegTransaction inLeg() {
      return new LegTransaction(index, requireNonNullElse(hash, Hash32.ZERO));
    }
  }

  public XtReason {
    chains = chains == null ? List.of() : List.copyOf(chains);
  }

  public static XtReason of(AbortReason reason) {
    var words = ReasonText.of(reason);
    return switch (reason) {
      case AbortReason.VotedDown v -> votedDown(words, v.chain(), v.refusal());
      case AbortReason.MailboxMismatch m ->
          about(Kind.MAILBOX_MISMATCH, words, List.of(m.one(), m.other()), null);
      case AbortReason.TimedOut t -> about(Kind.TIMEOUT, words, t.silent(), null);
      case AbortReason.CutOff _ -> about(Kind.CUTOVER, words, List.of(), null);
      case AbortReason.LeaderChanged _ -> about(Kind.LEADER_CHANGED, words, List.of(), null);
      case AbortReason.CandidateRejected r ->
          about(Kind.CANDIDATE_REJECTED, words, List.of(r.chain()), r.fault());
    };
  }

  /** Returns why a transition aborted an xT or took it back; empty for an ordinary step. */
  public static Optional<XtReason> of(XtTransition transition) {
    var event = transition.event();
    if (event instanceof XtEvent.PutOff(_, var abort)) {
      return Optional.of(
          of(abort.reason()).inBundle(abort.blamed().contains(transition.xt().id())));
    }
    if (event instanceof XtEvent.DecidedAs(_, Decision.Abort(var reason, _))) {
      return Optional.of(of(reason));
    }
    if (event instanceof XtEvent.FailedSimulation(var reason)) {
      return Optional.of(of(reason));
    }
    if (event instanceof XtEvent.LostOn(var chain)) {
      return Optional.of(
          about(Kind.REWOUND, "chain " + chain + " has dropped its block", List.of(chain), null));
    }
    if (event instanceof XtEvent.BrokeOn(_, var chain, var ranIn, var detail)) {
      var words =
          "it ran in block %s of chain %s, which cannot put it back: %s"
              .formatted(ranIn, chain, detail);
      return Optional.of(about(Kind.BROKEN, words, List.of(chain), detail));
    }
    if (event instanceof XtEvent.RolledBackTo) {
      return Optional.of(
          about(Kind.ROLLED_BACK, "its superblock was rolled back on L1", List.of(), null));
    }
    return Optional.empty();
  }

  /** A vote on a bundle may describe another user's xT, so only the cause is kept. */
  private XtReason inBundle(boolean isBlamed) {
    var words =
        isBlamed
            ? "It kept its bundle from committing, and will run again."
            : "Its bundle did not commit, and it will run again.";
    return new XtReason(kind, words, chains, cause, null, null, null, null, null, isBlamed);
  }

  /**
   * Converts the reason back to an abort.
   *
   * @throws IllegalStateException if it did not come from a final abort
   */
  public AbortReason toAbortReason() {
    return switch (kind) {
      case VOTED_DOWN -> new AbortReason.VotedDown(chains.getFirst(), toRefusal());
      case MAILBOX_MISMATCH -> new AbortReason.MailboxMismatch(chains.get(0), chains.get(1));
      case TIMEOUT, CANDIDATE_REJECTED, CUTOVER, LEADER_CHANGED, ROLLED_BACK, REWOUND, BROKEN ->
          throw new IllegalStateException(kind + " ends no xT");
    };
  }

  /** Tables hold it as text, because no query looks inside it. */
  public String toJson() {
    return JSON.writeValueAsString(this);
  }

  public static @Nullable XtReason fromJson(@Nullable String json) {
    return json == null ? null : JSON.readValue(json, XtReason.class);
  }

  private VoteRefusal toRefusal() {
    if (cause == null) {
      throw new IllegalStateException("a vote against an xT has a cause");
    }
    return new VoteRefusal(
        cause,
        requireNonNullElse(detail, ""),
        Optional.ofNullable(transaction).map(BlamedTransaction::inLeg),
        requireNonNullElse(revertData, Bytes.EMPTY),
        Optional.ofNullable(missingMessage),
        requireNonNullElse(missingTip, Wei.ZERO));
  }

  private static XtReason votedDown(String words, ChainId chain, VoteRefusal refusal) {
    return new XtReason(
        Kind.VOTED_DOWN,
        sentence(words),
        List.of(chain),
        refusal.cause(),
        refusal.detail(),
        refusal.transaction().map(BlamedTransaction::of).orElse(null),
        refusal.revertData().isEmpty() ? null : refusal.revertData(),
        refusal.missingMessage().orElse(null),
        refusal.missingTip().equals(Wei.ZERO) ? null : refusal.missingTip(),
        null);
  }

  private static XtReason about(
      Kind kind, String words, Collection<ChainId> chains, @Nullable String detail) {
    return new XtReason(
        kind, sentence(words), List.copyOf(chains), null, detail, null, null, null, null, null);
  }

  private static String sentence(String words) {
    return Character.toUpperCase(words.charAt(0))
        + words.substring(1)
        + (words.endsWith(".") ? "" : ".");
  }
}
