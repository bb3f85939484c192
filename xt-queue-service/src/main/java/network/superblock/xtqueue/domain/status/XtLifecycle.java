package network.superblock.xtqueue.domain.status;

import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.xtqueue.domain.status.XtEvent.CancellationRequested;
import network.superblock.xtqueue.domain.status.XtEvent.DecidedAs;
import network.superblock.xtqueue.domain.status.XtEvent.ExpiryPassed;
import network.superblock.xtqueue.domain.status.XtEvent.FinalizedOnL1;
import network.superblock.xtqueue.domain.status.XtEvent.IncludedIn;
import network.superblock.xtqueue.domain.status.XtEvent.PublishedOnL1;
import network.superblock.xtqueue.domain.status.XtEvent.ReorgedOut;
import network.superblock.xtqueue.domain.status.XtEvent.RolledBackTo;
import network.superblock.xtqueue.domain.status.XtEvent.SettledBy;
import network.superblock.xtqueue.domain.status.XtEvent.SlotStarted;
import network.superblock.xtqueue.domain.status.XtEvent.StartedAs;
import network.superblock.xtqueue.domain.status.XtStatus.Aborted;
import network.superblock.xtqueue.domain.status.XtStatus.Cancelled;
import network.superblock.xtqueue.domain.status.XtStatus.Cancelling;
import network.superblock.xtqueue.domain.status.XtStatus.Committed;
import network.superblock.xtqueue.domain.status.XtStatus.Expired;
import network.superblock.xtqueue.domain.status.XtStatus.Final;
import network.superblock.xtqueue.domain.status.XtStatus.Finalized;
import network.superblock.xtqueue.domain.status.XtStatus.Included;
import network.superblock.xtqueue.domain.status.XtStatus.Published;
import network.superblock.xtqueue.domain.status.XtStatus.Queued;
import network.superblock.xtqueue.domain.status.XtStatus.Settled;
import network.superblock.xtqueue.domain.status.XtStatus.Started;
import network.superblock.xtqueue.domain.status.XtStatus.XtBlocks;

/**
 * Moves an xT from status to status. The events come from several topics in no common order, and
 * may come twice, so an old or repeated event changes nothing. See docs/spec/xt.md, "The life of an
 * xT".
 */
public final class XtLifecycle {

  /**
   * The properties of an xT that do not come from Kafka.
   *
   * @param expiresAt the deadline of its binding
   * @param cancelled whether a signer or an operator has cancelled it, even while it was running
   */
  public record XtConstraints(
      SortedSet<ChainId> participants, Instant expiresAt, boolean cancelled) {

    public XtConstraints(SortedSet<ChainId> participants, Instant expiresAt) {
      this(participants, expiresAt, false);
    }
  }

  private record When(XtStatus status, XtEvent event) {}

  /** Returns an xT's status after {@code event}, which may leave it unchanged. */
  XtStatus on(XtStatus status, XtEvent event, XtConstraints constraints, Instant now) {
    var isExpired = !now.isBefore(constraints.expiresAt());
    return switch (new When(status, event)) {
      case When(Queued s, StartedAs e) -> new Started(s.attempts() + 1, e.instance());
      case When(Cancelling s, StartedAs e) -> new Started(s.attempts() + 1, e.instance());
      // After a restore of Postgres, the log may replay an aborted xT that an earlier release has
      // admitted again. The status must say what has really run.
      case When(Aborted _, StartedAs e) -> new Started(1, e.instance());
      case When(Queued s, CancellationRequested e) ->
          e.offered() ? new Cancelling(s.attempts()) : new Cancelled();
      case When(Queued _, XtEvent.FailedSimulation e) -> failed(e.reason());
      case When(Cancelling _, SlotStarted _) -> new Cancelled();
      case When(Queued _, SlotStarted _) when isExpired -> new Expired();
      case When(Queued _, ExpiryPassed e) when !e.offered() && isExpired -> new Expired();

      case When(Started s, XtEvent.Deferred e) when e.instance().equals(s.instance()) ->
          constraints.cancelled() ? new Cancelling(s.attempts() - 1) : new Queued(s.attempts() - 1);
      case When(Started s, DecidedAs e) when e.instance().equals(s.instance()) ->
          switch (e.decision()) {
            case Decision.Commit _ -> new Committed(XtBlocks.none(s.instance()));
            case Decision.Abort(var reason, _) when !reason.mayRunAgain() -> failed(reason);
            case Decision.Abort _ when constraints.cancelled() -> new Cancelled();
            case Decision.Abort _ when isExpired -> new Expired();
            case Decision.Abort _ -> new Queued(s.attempts());
          };

      case When(Started s, IncludedIn e) when e.instance().equals(s.instance()) ->
          include(XtBlocks.none(s.instance()), e, constraints);
      case When(Committed s, IncludedIn e) -> include(s.blocks(), e, constraints);
      case When(Included s, IncludedIn e) -> include(s.blocks(), e, constraints);
      case When(Settled s, IncludedIn e) ->
          new Settled(s.blocks().with(e.chain(), e.block()), s.superblock());
      case When(Published s, IncludedIn e) ->
          new Published(s.blocks().with(e.chain(), e.block()), s.superblock(), s.l1Transaction());
      case When(Finalized s, IncludedIn e) ->
          new Finalized(s.blocks().with(e.chain(), e.block()), s.superblock(), s.l1Transaction());

      case When(Started s, SettledBy e) when e.instance().equals(s.instance()) ->
          new Settled(XtBlocks.none(s.instance()), e.superblock());
      case When(Committed s, SettledBy e) -> new Settled(s.blocks(), e.superblock());
      case When(Included s, SettledBy e) -> new Settled(s.blocks(), e.superblock());
      // A superblock that was refused for too low a number is void, but no rollback names it.
      case When(Settled s, SettledBy e) -> new Settled(s.blocks(), e.superblock());
      case When(Published s, SettledBy e) when !e.superblock().equals(s.superblock()) ->
          new Settled(s.blocks(), e.superblock());
      case When(Finalized s, SettledBy e) when !e.superblock().equals(s.superblock()) ->
          new Settled(s.blocks(), e.superblock());

      case When(Settled s, PublishedOnL1 e) when e.superblock().equals(s.superblock()) ->
          new Published(s.blocks(), s.superblock(), e.transaction());
      case When(Published s, PublishedOnL1 e) when e.superblock().equals(s.superblock()) ->
          new Published(s.blocks(), s.superblock(), e.transaction());
      case When(Settled s, FinalizedOnL1 e) when e.superblock().equals(s.superblock()) ->
          new Finalized(s.blocks(), s.superblock(), e.transaction());
      case When(Published s, FinalizedOnL1 e) when e.superblock().equals(s.superblock()) ->
          new Finalized(s.blocks(), s.superblock(), e.transaction());
      case When(Published s, ReorgedOut e) when e.superblock().equals(s.superblock()) ->
          new Settled(s.blocks(), s.superblock());

      case When(Settled s, RolledBackTo e) when isVoid(s.superblock(), e) -> unsettled(s);
      case When(Published s, RolledBackTo e) when isVoid(s.superblock(), e) -> unsettled(s);
      case When(Finalized s, RolledBackTo e) when isVoid(s.superblock(), e) -> unsettled(s);

      case When(Committed s, XtEvent.LostOn e) -> new Committed(s.blocks().without(e.chain()));
      case When(Included s, XtEvent.LostOn e) -> new Committed(s.blocks().without(e.chain()));
      case When(Settled s, XtEvent.LostOn e) ->
          new Settled(s.blocks().without(e.chain()), s.superblock());
      case When(Published s, XtEvent.LostOn e) ->
          new Published(s.blocks().without(e.chain()), s.superblock(), s.l1Transaction());
      case When(Finalized _, XtEvent.BrokeOn _), When(XtStatus.Broken _, XtEvent.BrokeOn _) ->
          status;
      case When(Final s, XtEvent.BrokeOn e) -> new XtStatus.Broken(s.blocks().without(e.chain()));
      case When(_, XtEvent.BrokeOn e) -> new XtStatus.Broken(XtBlocks.none(e.instance()));

      case When(_, StartedAs _),
          When(_, XtEvent.LostOn _),
          When(_, DecidedAs _),
          When(_, XtEvent.Deferred _),
          When(_, IncludedIn _),
          When(_, SettledBy _),
          When(_, PublishedOnL1 _),
          When(_, FinalizedOnL1 _),
          When(_, ReorgedOut _),
          When(_, RolledBackTo _),
          When(_, SlotStarted _),
          When(_, XtEvent.FailedSimulation _),
          When(_, CancellationRequested _),
          When(_, ExpiryPassed _) ->
          status;
    };
  }

  /** Returns the status of an xT that must not run again. Reaching its deadline is no fault. */
  private static XtStatus failed(Decision.AbortReason reason) {
    return new Decision.Abort(reason, List.of()).isForDeadline()
        ? new Expired()
        : new Aborted(reason);
  }

  private static Final include(XtBlocks known, IncludedIn e, XtConstraints constraints) {
    var blocks = known.with(e.chain(), e.block());
    return blocks.byChain().keySet().containsAll(constraints.participants())
        ? new Included(blocks)
        : new Committed(blocks);
  }

  /** Returns an xT's status after its superblock is rolled back. It stays in its rollup blocks. */
  private static Included unsettled(Final status) {
    return new Included(status.blocks());
  }

  private static boolean isVoid(SuperblockNumber superblock, RolledBackTo e) {
    return superblock.compareTo(e.lastValid()) > 0;
  }
}
