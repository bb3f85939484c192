package network.superblock.xtqueue.domain.mempool;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.xtqueue.domain.status.XtEvent;
import network.superblock.xtqueue.domain.status.XtEventApplier.XtChange;
import network.superblock.xtqueue.domain.status.XtStatus;
import network.superblock.xtqueue.domain.status.XtTransition;

/**
 * Tracks changes to signers' reputation within one database transaction. Reputation is earned by
 * paying for gas, and put up as a refundable deposit to give an xT priority. See
 * docs/policy/reputation.md, "Reputation".
 */
public final class ReputationBook {

  /**
   * Identifies a signer's reputation on one set of rollups. Each set is tracked separately, so that
   * a dishonest rollup cannot affect the priority of xTs between other rollups.
   */
  public record Key(Address signer, SortedSet<ChainId> chains) {}

  /**
   * The fields of an xT that are needed to update its users' reputation.
   *
   * @param owners the accounts whose reputation applies: the signers, or the user of a relayed
   *     order. Empty if a third party may have submitted the xT
   * @param gasUsed the gas used by its latest execution
   * @param stake the reputation, in gas, that each owner has put up as a refundable deposit
   */
  public record SignedXt(
      XtId id,
      List<Address> owners,
      SortedSet<ChainId> chains,
      long gasLimits,
      long gasUsed,
      long stake) {

    public List<Key> keys() {
      return owners.stream().map(owner -> new Key(owner, chains)).toList();
    }

    /**
     * Splits an xT's gas equally among its users. Otherwise one gas payment would earn full
     * reputation for many keys.
     */
    private long shareOf(long gas) {
      return gas / Math.max(1, owners.size());
    }
  }

  private final Map<Key, Reputation> reputations;
  private final Map<Key, Reputation> changed = new LinkedHashMap<>();
  private final Map<XtId, Long> stakes = new LinkedHashMap<>();

  public ReputationBook(Map<Key, Reputation> reputations) {
    this.reputations = new HashMap<>(reputations);
  }

  /**
   * Returns whether each of the xT's users has earned enough reputation, measured in gas, for its
   * share of the xT's gas limits. Reputation already reserved for this xT counts.
   */
  public boolean covers(SignedXt xt) {
    return !xt.owners().isEmpty()
        && xt.keys().stream().allMatch(key -> reputationOf(key).covers(missingStake(xt)));
  }

  /**
   * Stakes reputation on an xT: deducts each user's share of the xT's gas limits from that user's
   * reputation. Idempotent.
   */
  public void stake(SignedXt xt) {
    var gas = missingStake(xt);
    stakes.put(xt.id(), stakeOf(xt) + gas);
    xt.keys().forEach(key -> put(key, reputationOf(key).minus(gas)));
  }

  public long stakeOf(SignedXt xt) {
    return stakes.getOrDefault(xt.id(), xt.stake());
  }

  /** Returns whether an xT's status change affects its signers' reputation. */
  public static boolean counts(XtChange change) {
    return isBlamed(change) || hasCommitted(change) || hasExpired(change);
  }

  /**
   * Settles the reputation that signers put up as a deposit for their xTs' priority. An xT that
   * made a bundle fail forfeits its deposit, and needs a new one to regain priority. An expiry
   * refunds the deposit, and a commit refunds it and adds the gas used.
   */
  public void apply(List<XtChange> changes, Map<XtId, SignedXt> xts) {
    for (var change : changes) {
      var xt = requireNonNull(xts.get(change.after().id()));
      if (isBlamed(change) && stakeOf(xt) > 0) {
        stakes.put(xt.id(), 0L);
      }
      if (hasCommitted(change)) {
        pay(xt, stakeOf(xt) + xt.shareOf(xt.gasUsed()));
      } else if (hasExpired(change) && stakeOf(xt) > 0) {
        pay(xt, stakeOf(xt));
      }
    }
  }

  public Map<Key, Reputation> changed() {
    return changed;
  }

  /** Returns the reputation staked on each xT, for the xTs whose stake has changed. */
  public Map<XtId, Long> stakes() {
    return stakes;
  }

  /**
   * Returns whether the xT has just failed (including by cancellation) or caused a bundle to abort.
   * The queue must then recheck which of its signers' xTs may still join a bundle.
   */
  public static boolean needsNewCheck(XtChange change) {
    return (change.after().isLeaving() && !change.before().isLeaving()) || isBlamed(change);
  }

  private static boolean isBlamed(XtChange change) {
    return change.transitions().stream().anyMatch(ReputationBook::isBlamed);
  }

  private static boolean isBlamed(XtTransition transition) {
    return switch (transition.event()) {
      case XtEvent.Deferred(_, var abort) ->
          (abort.isCausedByAnXt() || abort.isForSlowTrial())
              && !abort.isForDeadline()
              && abort.blamed().contains(transition.xt().id());
      case XtEvent.DecidedAs(_, Decision.Abort abort) ->
          abort.isCausedByAnXt() && !abort.isForDeadline();
      default -> false;
    };
  }

  private static boolean hasExpired(XtChange change) {
    return change.after().status() instanceof XtStatus.Expired
        && !(change.before().status() instanceof XtStatus.Expired);
  }

  private static boolean hasCommitted(XtChange change) {
    return change.after().status() instanceof XtStatus.Final
        && !(change.before().status() instanceof XtStatus.Final);
  }

  private long missingStake(SignedXt xt) {
    return Math.max(0, xt.shareOf(xt.gasLimits()) - stakeOf(xt));
  }

  private void pay(SignedXt xt, long gas) {
    xt.keys().forEach(key -> put(key, reputationOf(key).plus(gas)));
  }

  private Reputation reputationOf(Key key) {
    return reputations.getOrDefault(key, Reputation.NONE);
  }

  private void put(Key key, Reputation reputation) {
    reputations.put(key, reputation);
    changed.put(key, reputation);
  }
}
