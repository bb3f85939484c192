package network.superblock.xtqueue.xt;

import static java.util.Objects.requireNonNullElse;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import network.superblock.api.ProtocolJson;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReason.BlamedTransaction;
import network.superblock.api.xt.XtReason.Kind;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.ReasonText;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.message.vote.VoteRefusal.LegTransaction;
import network.superblock.xtqueue.domain.status.XtEvent;
import network.superblock.xtqueue.domain.status.XtTransition;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Converts the reasons why xTs failed between protocol types, API types and stored JSON. */
public final class XtReasons {

  private static final JsonMapper JSON = JsonMapper.builder().addModule(new ProtocolJson()).build();

  private XtReasons() {}

  public static XtReason of(AbortReason reason) {
    var text = ReasonText.of(reason);
    return switch (reason) {
      case AbortReason.VotedDown v -> votedDown(text, v.chain(), v.refusal());
      case AbortReason.MailboxMismatch m ->
          about(Kind.MAILBOX_MISMATCH, text, List.of(m.one(), m.other()), null);
      case AbortReason.RootsDiffer r ->
          about(Kind.ROOTS_DIFFER, text, List.of(r.one(), r.other()), null);
      case AbortReason.TimedOut t -> about(Kind.TIMEOUT, text, t.unresponsive(), null);
      case AbortReason.CutOff _ -> about(Kind.CUTOVER, text, List.of(), null);
      case AbortReason.LeaderChanged _ -> about(Kind.LEADER_CHANGED, text, List.of(), null);
      case AbortReason.CandidateRejected r ->
          about(Kind.CANDIDATE_REJECTED, text, List.of(r.chain()), r.fault());
    };
  }

  /**
   * Returns the reason for a mismatch whose cause is known, and described by a lower-case clause.
   */
  public static XtReason of(AbortReason.MailboxMismatch mismatch, String cause) {
    return about(Kind.MAILBOX_MISMATCH, cause, List.of(mismatch.one(), mismatch.other()), cause);
  }

  /**
   * Returns the reason for a status change that aborted, requeued or otherwise set back an xT.
   * Empty if the xT progressed normally.
   */
  public static Optional<XtReason> of(XtTransition transition) {
    var event = transition.event();
    if (event instanceof XtEvent.Deferred(_, var abort)) {
      return Optional.of(
          inBundle(of(abort.reason()), abort.blamed().contains(transition.xt().id())));
    }
    if (event instanceof XtEvent.DecidedAs(_, Decision.Abort(var reason, _))) {
      return Optional.of(of(reason));
    }
    if (event instanceof XtEvent.FailedSimulation(var reason)) {
      return Optional.of(of(reason));
    }
    if (event instanceof XtEvent.LostOn(var chain)) {
      return Optional.of(
          about(Kind.REWOUND, "rollup " + chain + " has dropped its block", List.of(chain), null));
    }
    if (event instanceof XtEvent.BrokeOn(_, var chain, var ranIn, var detail)) {
      var text =
          "it ran in block %s of chain %s, which cannot restore it: %s"
              .formatted(ranIn, chain, detail);
      return Optional.of(about(Kind.BROKEN, text, List.of(chain), detail));
    }
    if (event instanceof XtEvent.RolledBackTo) {
      return Optional.of(
          about(Kind.ROLLED_BACK, "its superblock was rolled back on L1", List.of(), null));
    }
    return Optional.empty();
  }

  /**
   * Redacts a bundle's abort reason for one of its xTs. The details may describe another user's xT,
   * so only the kind of failure is kept.
   */
  private static XtReason inBundle(XtReason reason, boolean isBlamed) {
    var text =
        isBlamed
            ? "It kept its bundle from committing, and will run again."
            : "Its bundle did not commit, and it will run again.";
    return new XtReason(
        reason.kind(),
        text,
        reason.chains(),
        reason.cause(),
        null,
        null,
        null,
        null,
        null,
        isBlamed,
        null,
        null);
  }

  /**
   * Converts an xT's failure reason from the API's type back to the protocol's.
   *
   * @throws IllegalStateException if it is not a reason that aborts an xT permanently
   */
  public static AbortReason toAbortReason(XtReason reason) {
    return switch (reason.kind()) {
      case VOTED_DOWN -> new AbortReason.VotedDown(reason.chains().getFirst(), toRefusal(reason));
      case MAILBOX_MISMATCH ->
          new AbortReason.MailboxMismatch(reason.chains().get(0), reason.chains().get(1));
      case ROOTS_DIFFER,
          TIMEOUT,
          CANDIDATE_REJECTED,
          CUTOVER,
          LEADER_CHANGED,
          ROLLED_BACK,
          REWOUND,
          BROKEN ->
          throw new IllegalStateException(reason.kind() + " ends no xT");
    };
  }

  /** Serializes an xT's failure reason. It is stored as text, since no SQL query inspects it. */
  public static String toJson(XtReason reason) {
    return JSON.writeValueAsString(reason);
  }

  public static @Nullable XtReason fromJson(@Nullable String json) {
    return json == null ? null : JSON.readValue(json, XtReason.class);
  }

  private static VoteRefusal toRefusal(XtReason reason) {
    if (reason.cause() == null) {
      throw new IllegalStateException("a vote against an xT has a cause");
    }
    return new VoteRefusal(
        reason.cause(),
        requireNonNullElse(reason.detail(), ""),
        Optional.ofNullable(reason.transaction())
            .map(named ->
                new LegTransaction(named.index(), requireNonNullElse(named.hash(), Hash32.ZERO))),
        requireNonNullElse(reason.revertData(), Bytes.EMPTY),
        Optional.ofNullable(reason.missingMessage()),
        requireNonNullElse(reason.missingTip(), Wei.ZERO));
  }

  private static XtReason votedDown(String text, ChainId chain, VoteRefusal refusal) {
    return new XtReason(
        Kind.VOTED_DOWN,
        sentence(text),
        List.of(chain),
        refusal.cause(),
        refusal.detail(),
        refusal.transaction().map(XtReasons::blamed).orElse(null),
        refusal.revertData().isEmpty() ? null : refusal.revertData(),
        refusal.missingMessage().orElse(null),
        refusal.missingTip().equals(Wei.ZERO) ? null : refusal.missingTip(),
        null,
        null,
        null);
  }

  private static XtReason about(
      Kind kind, String text, Collection<ChainId> chains, @Nullable String detail) {
    return new XtReason(
        kind,
        sentence(text),
        List.copyOf(chains),
        null,
        detail,
        null,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0))
        + text.substring(1)
        + (text.endsWith(".") ? "" : ".");
  }

  private static BlamedTransaction blamed(LegTransaction named) {
    return new BlamedTransaction(
        named.index(), named.hash().equals(Hash32.ZERO) ? null : named.hash());
  }
}
