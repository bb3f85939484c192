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
 * Holds the credits that one transaction has loaded, moves gas between them and the stakes of xTs,
 * and remembers what to store. See docs/policy/credit.md, "Credit".
 */
public final class CreditBook {

  /**
   * A signer has one credit for each set of rollups. A rollup can make any of its xTs fail or
   * commit, so that must not count for xTs without it.
   */
  public record Key(Address signer, SortedSet<ChainId> chains) {}

  /**
   * The parts of an xT that credit goes by.
   *
   * @param owners its signers, or the user of a relayed order. There are none if a stranger may
   *     have sent it, and it is then never covered
   * @param gasUsed the gas of its latest run
   * @param stake the gas that it has taken from each owner, and may still return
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
     * Returns one owner's share of the gas. The owners share all gas equally, or one payment would
     * give credit to many keys.
     */
    private long shareOf(long gas) {
      return gas / Math.max(1, owners.size());
    }
  }

  private final Map<Key, Credit> credits;
  private final Map<Key, Credit> changed = new LinkedHashMap<>();
  private final Map<XtId, Long> stakes = new LinkedHashMap<>();

  public CreditBook(Map<Key, Credit> credits) {
    this.credits = new HashMap<>(credits);
  }

  /** Says whether each owner's credit covers what the xT has still to stake. */
  public boolean covers(SignedXt xt) {
    return !xt.owners().isEmpty()
        && xt.keys().stream().allMatch(key -> creditOf(key).covers(missingStake(xt)));
  }

  /** Takes the gas limits of a covered xT from its owners, unless it has them already. */
  public void stake(SignedXt xt) {
    var gas = missingStake(xt);
    stakes.put(xt.id(), stakeOf(xt) + gas);
    xt.keys().forEach(key -> put(key, creditOf(key).minus(gas)));
  }

  public long stakeOf(SignedXt xt) {
    return stakes.getOrDefault(xt.id(), xt.stake());
  }

  /** Says whether {@link #apply} needs the change. */
  public static boolean counts(XtChange change) {
    return isBlamed(change) || hasCommitted(change) || hasExpired(change);
  }

  /**
   * Forfeits the stakes of blamed xTs, and pays out the xTs that have committed or expired. Wasted
   * time is never given back, so a blamed xT must stake anew to be covered again.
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

  public Map<Key, Credit> changed() {
    return changed;
  }

  /** Returns the stakes that have changed. */
  public Map<XtId, Long> stakes() {
    return stakes;
  }

  /** Says whether the xT and its signers' later xTs are held back until a new check. */
  public static boolean needsNewCheck(XtChange change) {
    return (change.after().isLeaving() && !change.before().isLeaving()) || isBlamed(change);
  }

  private static boolean isBlamed(XtChange change) {
    return change.transitions().stream().anyMatch(CreditBook::isBlamed);
  }

  private static boolean isBlamed(XtTransition transition) {
    return switch (transition.event()) {
      case XtEvent.PutOff(_, var abort) ->
          (abort.isCausedByAnXt() || abort.isForSlowTrial())
              && !abort.isForDeadline()
              && abort.blamed().contains(transition.xt().id());
      case XtEvent.DecidedAs(_, Decision.Abort abort) ->
          abort.isCausedByAnXt() && !abort.isForDeadline();
      default -> false;
    };
  }

  private static boolean hasExpired(XtChange change) {
    return isExpired(change.after().status()) && !isExpired(change.before().status());
  }

  /**
   * The queue plans no xT beyond its deadline, so a vote for that cause means that we were late.
   */
  private static boolean isExpired(XtStatus status) {
    return status instanceof XtStatus.Expired
        || (status instanceof XtStatus.Aborted(var reason)
            && new Decision.Abort(reason, List.of()).isForDeadline());
  }

  private static boolean hasCommitted(XtChange change) {
    return change.after().status() instanceof XtStatus.Final
        && !(change.before().status() instanceof XtStatus.Final);
  }

  private long missingStake(SignedXt xt) {
    return Math.max(0, xt.shareOf(xt.gasLimits()) - stakeOf(xt));
  }

  private void pay(SignedXt xt, long gas) {
    xt.keys().forEach(key -> put(key, creditOf(key).plus(gas)));
  }

  private Credit creditOf(Key key) {
    return credits.getOrDefault(key, Credit.NONE);
  }

  private void put(Key key, Credit credit) {
    credits.put(key, credit);
    changed.put(key, credit);
  }
}
