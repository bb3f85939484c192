package network.superblock.xtqueue.domain.mempool;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.RequestLimits;

/**
 * Tracks which xT holds which nonce, for the rows loaded by one database transaction. Decides
 * whether an xT gets its nonces and is eligible for a bundle. See docs/policy/order.md, "Nonces".
 */
public final class NonceBook {

  private static final int REPLACEMENT_PERCENT = 110;
  private static final Duration SHORTEST_WAIT = Duration.ofMillis(100);
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(10);

  /** The lifecycle stage of the xT that holds a nonce. */
  public enum Stage {
    /** The xT is being admitted in the current database transaction, and cannot be replaced. */
    ENTERING,
    WAITING,
    OFFERED,
    /** The xT is cancelled or replaced, but was already offered, so it may still start. */
    LEAVING,
    STARTED,
    COMMITTED
  }

  /** A nonce held by an xT that has not failed. */
  public record HeldNonce(
      Account account,
      long nonce,
      XtId xt,
      Wei tip,
      Wei gasCost,
      Stage stage,
      Clearance clearance,
      long rank) {}

  /** The number of an account's pending nonces held by xTs, and their maximum gas cost in wei. */
  public record Reserved(Account account, int nonces, BigInteger gasCost) {}

  private record Nonce(Account account, long value) {}

  private final Map<Nonce, HeldNonce> held = new HashMap<>();
  private final Map<Account, Reserved> reserved = new HashMap<>();
  private final Map<XtId, Clearance> cleared = new HashMap<>();
  private final Map<XtId, Long> ranks = new HashMap<>();
  private final Set<XtId> replaced = new LinkedHashSet<>();

  /**
   * Creates an index of which xT holds which nonce, from database rows.
   *
   * @param held the xTs that hold the nonces to be checked, or the nonce before one of them
   */
  public NonceBook(Collection<HeldNonce> held, Collection<Reserved> reserved) {
    held.forEach(each -> this.held.put(new Nonce(each.account(), each.nonce()), each));
    reserved.forEach(each -> this.reserved.put(each.account(), each));
  }

  /** Checks an xT against the other xTs of its signers. */
  public Optional<Objection> objectionTo(List<NonceUse> uses, AccountStates accounts) {
    var freed = new HashMap<Account, BigInteger>();
    for (var use : uses) {
      var holder = holderOf(use.account(), use.nonce());
      var objection = holder.flatMap(other -> objectionToReplacing(other, use));
      if (objection.isPresent()) {
        return objection;
      }
      holder.ifPresent(
          other -> freed.merge(use.account(), other.gasCost().amount(), BigInteger::add));
    }
    for (var use : firstOfEachAccount(uses)) {
      var next = accounts.stateOf(use.account()).map(AccountStates.State::nonce);
      if (next.isPresent()
          && use.nonce() - next.get() - reservedBy(use.account()).nonces()
              > RequestLimits.MAX_NONCE_GAP) {
        return Objection.of(
            AdmissionRefusal.NONCE_TOO_HIGH,
            "More than %d nonces of %s are missing before nonce %d; its next one is %d"
                .formatted(
                    RequestLimits.MAX_NONCE_GAP, use.account().text(), use.nonce(), next.get()));
      }
    }
    return new AccountChecks(accounts)
        .shortfall(
            uses,
            account ->
                reservedBy(account)
                    .gasCost()
                    .subtract(freed.getOrDefault(account, BigInteger.ZERO)));
  }

  /** Returns why an xT may not replace the xT that holds the same nonce, or empty if it may. */
  private Optional<Objection> objectionToReplacing(HeldNonce holder, NonceUse use) {
    var nonce = "Nonce %d of %s".formatted(use.nonce(), use.account().text());
    var taken = Objection.of(AdmissionRefusal.NONCE_TAKEN, nonce + " belongs to xT " + holder.xt());
    return switch (stageOf(holder)) {
      case LEAVING -> Optional.empty();
      case ENTERING, STARTED -> taken;
      case COMMITTED ->
          Objection.of(
              AdmissionRefusal.NONCE_TOO_LOW,
              nonce + " is used by the committed xT " + holder.xt());
      case WAITING, OFFERED -> {
        var needed = tipToReplace(holder.tip());
        yield use.tip().amount().compareTo(needed) >= 0
            ? Optional.empty()
            : Objection.of(
                AdmissionRefusal.REPLACEMENT_UNDERPRICED,
                "%s belongs to xT %s; a tip of %s wei replaces it"
                    .formatted(nonce, holder.xt(), needed));
      }
    };
  }

  private static BigInteger tipToReplace(Wei tip) {
    return tip.amount()
        .multiply(BigInteger.valueOf(REPLACEMENT_PERCENT))
        .divide(BigInteger.valueOf(100))
        .max(tip.amount().add(BigInteger.ONE));
  }

  /** Lists the waiting xTs that an xT with these transactions would replace. */
  public List<XtId> replacedBy(List<NonceUse> uses) {
    return uses.stream()
        .flatMap(use -> holderOf(use.account(), use.nonce()).stream())
        .filter(this::stays)
        .map(HeldNonce::xt)
        .distinct()
        .toList();
  }

  /**
   * Adjusts and records an xT's queue rank so that each signer's xTs start in nonce order. A
   * replacement inherits the position of the xT that it replaces.
   */
  public long rank(XtId xt, List<NonceUse> uses, long earned) {
    var rank = earned;
    for (var use : uses) {
      var other = holderOf(use.account(), use.nonce()).filter(this::stays);
      if (other.isPresent() && !other.get().xt().equals(xt)) {
        rank = Math.min(rank, rankOf(other.get()));
      }
    }
    for (var use : firstOfEachAccount(uses)) {
      var before = holderOf(use.account(), use.nonce() - 1).filter(this::stays);
      if (before.isPresent() && stageOf(before.get()) != Stage.COMMITTED) {
        rank = Math.max(rank, rankOf(before.get()) + 1);
      }
    }
    ranks.put(xt, rank);
    return rank;
  }

  /**
   * Reserves an admitted xT's nonces. Its eligibility ({@link #clear}) and its queue position
   * ({@link #rank}) must already have been computed.
   */
  public void take(XtId xt, List<NonceUse> uses) {
    replaced.addAll(replacedBy(uses));
    var clearance = requireNonNull(cleared.get(xt));
    var rank = requireNonNull(ranks.get(xt));
    for (var use : uses) {
      var holder =
          new HeldNonce(
              use.account(),
              use.nonce(),
              xt,
              use.tip(),
              use.gasCost(),
              Stage.ENTERING,
              clearance,
              rank);
      var earlier = held.put(new Nonce(use.account(), use.nonce()), holder);
      var before = reservedBy(use.account());
      var freed = earlier == null ? BigInteger.ZERO : earlier.gasCost().amount();
      reserved.put(
          use.account(),
          new Reserved(
              use.account(),
              before.nonces() + (earlier == null ? 1 : 0),
              before.gasCost().add(use.gasCost().amount()).subtract(freed)));
    }
  }

  /**
   * Decides whether an xT may join a bundle now, or must wait for an earlier nonce. Remembers the
   * result, because xTs with the following nonces depend on it.
   *
   * @param hasReputation whether its signers have enough reputation to give it priority
   */
  public Clearance clear(
      XtId xt,
      List<NonceUse> uses,
      boolean hasReputation,
      AccountStates accounts,
      Instant queuedAt,
      Instant now) {
    var later = now.plus(recheckDelay(Duration.between(queuedAt, now)));
    var firsts = firstOfEachAccount(uses);
    // An xT whose nonce is already used on chain would make its bundle fail. Treat it as having no
    // reputation, because such xTs are first simulated alone, which will abort it.
    var isCovered = hasReputation && firsts.stream().noneMatch(use -> isUsed(use, accounts));
    var clearance =
        firsts.stream()
            .map(use -> clear(use, isCovered, accounts, later, now))
            .filter(Clearance.HeldBack.class::isInstance)
            .reduce((first, other) -> !first.isBehindGap() && other.isBehindGap() ? other : first)
            .orElse(new Clearance.Ready(isCovered));
    cleared.put(xt, clearance);
    return clearance;
  }

  private Clearance clear(
      NonceUse use, boolean isCovered, AccountStates accounts, Instant later, Instant now) {
    var ready = new Clearance.Ready(isCovered);
    var heldBack = new Clearance.HeldBack(later, /* behindGap= */ false);
    var behindGap = new Clearance.HeldBack(later, /* behindGap= */ true);
    var next = accounts.stateOf(use.account()).map(AccountStates.State::nonce);
    if (next.isPresent() && use.nonce() <= next.get()) {
      return ready;
    }
    var before = holderOf(use.account(), use.nonce() - 1);
    if (before.isEmpty()) {
      return next.isPresent() ? behindGap : ready;
    }
    // An xT whose signers lack reputation must wait until the previous nonce is mined, because it
    // has to pass a simulation on the latest block before it may join a bundle.
    return switch (stageOf(before.get())) {
      case LEAVING -> behindGap;
      case COMMITTED -> isCovered || next.isEmpty() ? ready : heldBack;
      case STARTED -> isCovered ? ready : heldBack;
      case ENTERING, WAITING, OFFERED ->
          switch (clearanceOf(before.get())) {
            // If the xT with the previous nonce is blocked, recheck this xT at the same time, so
            // that a signer's consecutive xTs are unblocked together.
            case Clearance.HeldBack first ->
                first.checkAt().isAfter(now)
                    ? first
                    : new Clearance.HeldBack(later, first.behindGap());
            // Two xTs with consecutive nonces may be eligible together only if both are backed by
            // reputation. Otherwise the queue might start the later nonce first.
            case Clearance.Ready first -> isCovered && first.covered() ? ready : heldBack;
          };
    };
  }

  private static boolean isUsed(NonceUse use, AccountStates accounts) {
    return accounts.stateOf(use.account()).filter(it -> use.nonce() < it.nonce()).isPresent();
  }

  /** Returns the delay before an xT's nonces are checked again: a quarter of its age, clamped. */
  private static Duration recheckDelay(Duration age) {
    return Duration.ofMillis(
        Math.clamp(age.toMillis() / 4, SHORTEST_WAIT.toMillis(), LONGEST_WAIT.toMillis()));
  }

  private static Collection<NonceUse> firstOfEachAccount(List<NonceUse> uses) {
    var first = new LinkedHashMap<Account, NonceUse>();
    uses.forEach(use -> first.merge(use.account(), use, (a, b) -> a.nonce() < b.nonce() ? a : b));
    return first.values();
  }

  private Optional<HeldNonce> holderOf(Account account, long nonce) {
    return Optional.ofNullable(held.get(new Nonce(account, nonce)));
  }

  private Stage stageOf(HeldNonce holder) {
    return replaced.contains(holder.xt()) ? Stage.LEAVING : holder.stage();
  }

  private boolean stays(HeldNonce holder) {
    return stageOf(holder) != Stage.LEAVING;
  }

  private long rankOf(HeldNonce holder) {
    return ranks.getOrDefault(holder.xt(), holder.rank());
  }

  private Clearance clearanceOf(HeldNonce holder) {
    return cleared.getOrDefault(holder.xt(), holder.clearance());
  }

  private Reserved reservedBy(Account account) {
    return reserved.getOrDefault(account, new Reserved(account, 0, BigInteger.ZERO));
  }
}
