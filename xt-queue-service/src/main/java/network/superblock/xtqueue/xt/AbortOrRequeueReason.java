package network.superblock.xtqueue.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Collection;
import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.Decision.AbortReason;
import network.superblock.protocol.message.VoteRefusal;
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
@Schema(name = "XtReason")
public record AbortOrRequeueReason(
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
    ROLLED_BACK
  }

  public AbortOrRequeueReason {
    chains = chains == null ? List.of() : List.copyOf(chains);
  }

  public static AbortOrRequeueReason of(AbortReason reason) {
    return switch (reason) {
      case AbortReason.VotedDown v ->
          new AbortOrRequeueReason(
              Kind.VOTED_DOWN, List.of(v.chain()), v.refusal().cause(), v.refusal().detail(), null);
      case AbortReason.MailboxMismatch m ->
          new AbortOrRequeueReason(
              Kind.MAILBOX_MISMATCH, List.of(m.one(), m.other()), null, null, null);
      case AbortReason.TimedOut t -> about(Kind.TIMEOUT, t.silent());
      case AbortReason.CutOff _ -> about(Kind.CUTOVER, List.of());
      case AbortReason.LeaderChanged _ -> about(Kind.LEADER_CHANGED, List.of());
      case AbortReason.CandidateRejected r ->
          new AbortOrRequeueReason(
              Kind.CANDIDATE_REJECTED, List.of(r.chain()), null, r.fault(), null);
    };
  }

  AbortOrRequeueReason inBundle(boolean isBlamed) {
    return new AbortOrRequeueReason(kind, chains, cause, detail, isBlamed);
  }

  /** The superblock that held it was rolled back on L1. */
  public static AbortOrRequeueReason rolledBack() {
    return about(Kind.ROLLED_BACK, List.of());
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

  public static @Nullable AbortOrRequeueReason fromJson(@Nullable String json) {
    return json == null ? null : JSON.readValue(json, AbortOrRequeueReason.class);
  }

  private VoteRefusal toRefusal() {
    if (cause == null) {
      throw new IllegalStateException("a vote against an xT has a cause");
    }
    return new VoteRefusal(cause, detail == null ? "" : detail);
  }

  private static AbortOrRequeueReason about(Kind kind, Collection<ChainId> chains) {
    return new AbortOrRequeueReason(kind, List.copyOf(chains), null, null, null);
  }
}
