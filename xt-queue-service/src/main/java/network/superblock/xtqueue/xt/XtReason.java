package network.superblock.xtqueue.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.queue.XtEvent;
import network.superblock.protocol.queue.XtTransition;
import network.superblock.service.http.ProtocolJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Why an xT was aborted or queued again, as users and the store see it.
 *
 * @param chains the rollups that it is about: those that voted against it, disagreed or were silent
 * @param cause of a vote against it
 * @param detail the voter's own words, or the rule that a candidate block breaks
 * @param blamed only if its bundle was put off: whether this xT caused that
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record XtReason(
    Kind kind,
    List<ChainId> chains,
    VoteRefusal.@Nullable Cause cause,
    @Nullable String detail,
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
    ROLLED_BACK
  }

  public XtReason {
    chains = chains == null ? List.of() : List.copyOf(chains);
  }

  public static XtReason of(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown v ->
          new XtReason(
              Kind.VOTED_DOWN, List.of(v.chain()), v.refusal().cause(), v.refusal().detail(), null);
      case AbortReason.MailboxMismatch m ->
          new XtReason(Kind.MAILBOX_MISMATCH, List.of(m.one(), m.other()), null, null, null);
      case AbortReason.TimedOut t -> about(Kind.TIMEOUT, t.silent());
      case AbortReason.CutOff _ -> about(Kind.CUTOVER, List.of());
      case AbortReason.LeaderChanged _ -> about(Kind.LEADER_CHANGED, List.of());
      case AbortReason.CandidateRejected r ->
          new XtReason(Kind.CANDIDATE_REJECTED, List.of(r.chain()), null, r.fault(), null);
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
    if (event instanceof XtEvent.RolledBackTo) {
      return Optional.of(about(Kind.ROLLED_BACK, List.of()));
    }
    return Optional.empty();
  }

  private XtReason inBundle(boolean isBlamed) {
    return new XtReason(kind, chains, cause, detail, isBlamed);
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
      case TIMEOUT, CANDIDATE_REJECTED, CUTOVER, LEADER_CHANGED, ROLLED_BACK ->
          throw new IllegalStateException(kind + " ends no xT");
    };
  }

  /** Tables hold it as text, because {@code jsonb} refuses a detail with a zero character. */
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
    return new VoteRefusal(cause, detail == null ? "" : detail);
  }

  private static XtReason about(Kind kind, Collection<ChainId> chains) {
    return new XtReason(kind, List.copyOf(chains), null, null, null);
  }
}
