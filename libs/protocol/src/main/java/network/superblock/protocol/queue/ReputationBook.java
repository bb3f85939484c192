package network.superblock.protocol.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.XtEventApplier.XtChange;

/**
 * Holds the reputations that one transaction has loaded, applies what happened to xTs, and
 * remembers what to store. See docs/protocol.md, "Reputation".
 */
public final class ReputationBook {

  /**
   * A signer has one reputation for each set of rollups. A rollup can make any of its xTs fail or
   * commit, so that must not count for xTs without it.
   */
  public record Key(Address signer, SortedSet<ChainId> chains) {}

  /** The parts of an xT that reputations go by. */
  public record SignedXt(Hash32 binding, List<Address> signers, SortedSet<ChainId> chains) {

    public List<Key> keys() {
      return signers.stream().map(signer -> new Key(signer, chains)).toList();
    }
  }

  /** Each fault counts once for a binding hash, whoever submits the xT and however often. */
  public record Penalty(Hash32 binding, Fault fault) {}

  /** The names are stored. */
  public enum Fault {
    /** The xT wasted the time of an instance. */
    SPOILED,
    /** The xT failed by itself. */
    FAILED,
    /** The xT was blamed for a conflict. That is free unless it then leaves without a commit. */
    CONFLICTED
  }

  private record SignerInRun(Key key, InstanceId instance) {}

  private final Map<Key, Reputation> reputations;
  private final Set<Penalty> penalties;
  private final Map<Key, Reputation> changed = new LinkedHashMap<>();
  private final List<Penalty> newPenalties = new ArrayList<>();
  private final Set<SignerInRun> charged = new HashSet<>();

  public ReputationBook(Map<Key, Reputation> reputations, Collection<Penalty> penalties) {
    this.reputations = new HashMap<>(reputations);
    this.penalties = new HashSet<>(penalties);
  }

  /** Returns the worst standing of the xT's signers. */
  public Standing standingOf(SignedXt xt, Instant now) {
    return xt.keys().stream()
        .map(key -> reputationOf(key).standingAt(now))
        .min(Comparator.naturalOrder())
        .orElse(Standing.NEW);
  }

  /** An xT that was at fault before costs its signers nothing more, so it gets no trust. */
  public Lane laneOf(SignedXt xt, Instant now) {
    var wasAtFault =
        Stream.of(Fault.SPOILED, Fault.FAILED)
            .anyMatch(fault -> penalties.contains(new Penalty(xt.binding(), fault)));
    return wasAtFault ? Lane.NEWCOMER : standingOf(xt, now).lane();
  }

  /** Says whether {@link #apply} may do anything with the change. */
  public static boolean counts(XtChange change) {
    return hasCommitted(change)
        || change.transitions().stream()
            .anyMatch(each ->
                spoiledRun(each).isPresent()
                    || hasFailed(each)
                    || isBlamed(each)
                    || isGivenUp(each));
  }

  /** Credits or charges the signers of an xT for what has happened to it. */
  public void apply(XtChange change, SignedXt xt, Instant now) {
    for (var transition : change.transitions()) {
      spoiledRun(transition).ifPresent(run -> spoiled(xt, run, now));
      if (isBlamed(transition) && spoiledRun(transition).isEmpty()) {
        isNew(new Penalty(xt.binding(), Fault.CONFLICTED));
      }
      if (leavesAWastedRun(change, transition, xt)
          && isNew(new Penalty(xt.binding(), Fault.SPOILED))) {
        xt.keys().forEach(key -> put(key, reputationOf(key).spoiled(now)));
      }
      if (hasFailed(transition) && isNew(new Penalty(xt.binding(), Fault.FAILED))) {
        xt.keys().forEach(key -> put(key, reputationOf(key).failed(now)));
      }
    }
    if (hasCommitted(change)) {
      xt.keys().forEach(key -> put(key, reputationOf(key).committed(now)));
    }
  }

  public Map<Key, Reputation> changed() {
    return changed;
  }

  public List<Penalty> newPenalties() {
    return newPenalties;
  }

  /** Says whether the xT loses its lane, with its signers' later xTs, until a new check. */
  public static boolean losesLane(XtChange change) {
    return (change.after().isLeaving() && !change.before().isLeaving())
        || change.transitions().stream().anyMatch(each -> spoiledRun(each).isPresent());
  }

  /** One failing xT makes its signer's later ones fail too, so a signer pays once for a run. */
  private void spoiled(SignedXt xt, InstanceId run, Instant now) {
    var toCharge =
        xt.keys().stream().filter(key -> !charged.contains(new SignerInRun(key, run))).toList();
    if (!toCharge.isEmpty() && isNew(new Penalty(xt.binding(), Fault.SPOILED))) {
      for (var key : toCharge) {
        charged.add(new SignerInRun(key, run));
        put(key, reputationOf(key).spoiled(now));
      }
    }
  }

  private static Optional<InstanceId> spoiledRun(XtTransition transition) {
    return switch (transition.event()) {
      case XtEvent.PutOff(var run, var abort) when abort.isCausedByAnXt() && isBlamed(transition) ->
          Optional.of(run);
      case XtEvent.DecidedAs(var run, Decision.Abort abort) when abort.isCausedByAnXt() ->
          Optional.of(run);
      // A leg can change its messages at will, so a conflict is free only in a bundle.
      case XtEvent.DecidedAs(var run, Decision.Abort abort) when abort.isForChangedMessage() ->
          Optional.of(run);
      default -> Optional.empty();
    };
  }

  private static boolean isBlamed(XtTransition transition) {
    return transition.event() instanceof XtEvent.PutOff(_, var abort)
        && abort.blamed().contains(transition.xt().id());
  }

  /** Says whether the xT was withdrawn or replaced, or has expired. */
  private static boolean isGivenUp(XtTransition transition) {
    return transition.xt().isLeaving() && !(transition.xt().status() instanceof XtStatus.Aborted);
  }

  /**
   * A new xT starts with no blame and no attempts, so a signer could waste runs without end by
   * giving up each xT in time. An outage can make an xT expire, so then attempts do not count.
   */
  private boolean leavesAWastedRun(XtChange change, XtTransition transition, SignedXt xt) {
    if (!isGivenUp(transition)) {
      return false;
    }
    var hasUsedAnAttempt =
        switch (transition.xt().status()) {
          case XtStatus.Expired _ -> false;
          case XtStatus.Withdrawing(var attempts) -> attempts > 0;
          default ->
              transition.event() instanceof XtEvent.DecidedAs
                  || (change.before().status() instanceof XtStatus.Queued(var attempts)
                      && attempts > 0);
        };
    return hasUsedAnAttempt || penalties.contains(new Penalty(xt.binding(), Fault.CONFLICTED));
  }

  /** A nonce gap is no failure, because one failing xT can leave a thousand behind a gap. */
  private static boolean hasFailed(XtTransition transition) {
    return transition.event() instanceof XtEvent.FailedSimulation
        || (transition.event() instanceof XtEvent.DecidedAs(_, Decision.Abort abort)
            && abort.isCausedByAnXt()
            && !abort.isForNonceGap());
  }

  private static boolean hasCommitted(XtChange change) {
    return change.after().status() instanceof XtStatus.Final
        && !(change.before().status() instanceof XtStatus.Final);
  }

  private boolean isNew(Penalty penalty) {
    return penalties.add(penalty) && newPenalties.add(penalty);
  }

  private Reputation reputationOf(Key key) {
    return reputations.getOrDefault(key, Reputation.NONE);
  }

  private void put(Key key, Reputation reputation) {
    reputations.put(key, reputation);
    changed.put(key, reputation);
  }
}
