package network.superblock.protocol.queue;

import static java.util.Objects.requireNonNull;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.XtEventApplier.XtChange;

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
   * @param gasUsed the gas of its latest run
   * @param stake the gas that it has taken from each signer so far
   * @param isResent whether it has ended before. Anybody may have submitted it again
   */
  public record SignedXt(
      XtId id,
      List<Address> signers,
      SortedSet<ChainId> chains,
      long gasLimits,
      long gasUsed,
      long stake,
      boolean isResent) {

    public List<Key> keys() {
      return signers.stream().map(signer -> new Key(signer, chains)).toList();
    }

    /**
     * Returns one signer's share of the gas. The signers share all gas equally, or one payment
     * would give credit to many keys.
     */
    private long shareOf(long gas) {
      return gas / signers.size();
    }
  }

  private final Map<Key, Credit> credits;
  private final Map<Key, Credit> changed = new LinkedHashMap<>();
  private final Map<XtId, Long> stakes = new LinkedHashMap<>();

  public CreditBook(Map<Key, Credit> credits) {
    this.credits = new HashMap<>(credits);
  }

  /** Says whether each signer's credit covers what the xT has still to stake. */
  public boolean covers(SignedXt xt) {
    return !xt.isResent()
        && xt.keys().stream().allMatch(key -> creditOf(key).covers(missingStake(xt)));
  }

  /** Takes the gas limits of a covered xT from its signers, unless it has them already. */
  public void stake(SignedXt xt) {
    raiseStake(xt, missingStake(xt));
  }

  public long stakeOf(SignedXt xt) {
    return stakes.getOrDefault(xt.id(), xt.stake());
  }

  /** Says whether {@link #apply} needs the change. */
  public static boolean counts(XtChange change) {
    return hasCommitted(change) || !spoiledBundles(change).isEmpty();
  }

  /**
   * Raises the stakes of the xTs that have spoiled a bundle, and pays out those that committed.
   *
   * @param changes all changes of one fold that count, and so all xTs of a spoiled bundle
   */
  public void apply(List<XtChange> changes, Map<XtId, SignedXt> xts) {
    var gasOfBundles = new HashMap<InstanceId, Long>();
    for (var change : changes) {
      var gas = requireNonNull(xts.get(change.after().id())).gasLimits();
      spoiledBundles(change).forEach(run -> gasOfBundles.merge(run.instance(), gas, Long::sum));
    }
    for (var change : changes) {
      var xt = requireNonNull(xts.get(change.after().id()));
      for (var run : spoiledBundles(change)) {
        // An xT without a stake has run on the tail's time.
        if (run.decision().blamed().contains(xt.id()) && stakeOf(xt) > 0 && !xt.isResent()) {
          var ofNeighbours = requireNonNull(gasOfBundles.get(run.instance())) - xt.gasLimits();
          raiseStake(xt, xt.shareOf(ofNeighbours));
        }
      }
      if (hasCommitted(change)) {
        var earned = stakeOf(xt) + xt.shareOf(xt.gasUsed());
        xt.keys().forEach(key -> put(key, creditOf(key).plus(earned)));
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
    return (change.after().isLeaving() && !change.before().isLeaving())
        || change.transitions().stream().anyMatch(CreditBook::isBlamed);
  }

  private static boolean isBlamed(XtTransition transition) {
    return switch (transition.event()) {
      case XtEvent.PutOff(_, var abort) ->
          abort.isCausedByAnXt() && abort.blamed().contains(transition.xt().id());
      case XtEvent.DecidedAs(_, Decision.Abort abort) -> abort.isCausedByAnXt();
      default -> false;
    };
  }

  private static List<XtEvent.PutOff> spoiledBundles(XtChange change) {
    return change.transitions().stream()
        .map(XtTransition::event)
        .filter(XtEvent.PutOff.class::isInstance)
        .map(XtEvent.PutOff.class::cast)
        .filter(run -> run.decision().isCausedByAnXt())
        .toList();
  }

  private static boolean hasCommitted(XtChange change) {
    return change.after().status() instanceof XtStatus.Final
        && !(change.before().status() instanceof XtStatus.Final);
  }

  private long missingStake(SignedXt xt) {
    return Math.max(0, xt.shareOf(xt.gasLimits()) - stakeOf(xt));
  }

  private void raiseStake(SignedXt xt, long gas) {
    stakes.put(xt.id(), stakeOf(xt) + gas);
    xt.keys().forEach(key -> put(key, creditOf(key).minus(gas)));
  }

  private Credit creditOf(Key key) {
    return credits.getOrDefault(key, Credit.NONE);
  }

  private void put(Key key, Credit credit) {
    credits.put(key, credit);
    changed.put(key, credit);
  }
}
