package network.superblock.simulator.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.simulator.Plan;
import network.superblock.simulator.ethereum.Op;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;

/**
 * Honest users who arrive at a fixed mean rate and swap on a busy pool. Nobody waits for another,
 * and each retries after a refusal. Times are seconds from the start of the minute that is
 * measured.
 */
final class Arrivals {

  static final int SECONDS = 60;
  static final Duration LIFETIME = Duration.ofSeconds(30);
  static final long MAX_REPUTATION = 128_000_000;

  private static final int WARM_UP = 12;
  private static final int SLOTS = 7;
  private static final long GAS_OF_A_SWAP = 600_000;

  /** The kinds of honest user, which are the rows of the table in docs/policy/fairness.md. */
  enum User {
    /** The users of an app that sends all xTs with one API key. Half of them have reputation. */
    APP,
    /** Wallets with reputation, each with an IP address of its own. */
    REGULAR,
    /** Wallets with reputation behind one IP address, such as that of an app without a key. */
    BEHIND_ONE_ADDRESS,
    /** Wallets without reputation, each with an IP address of its own. */
    NEW_WALLET
  }

  /** One user's swap. It has infinite times until it commits. */
  static final class Swap {
    final User user;
    final double arrivedAt;
    double committedAt = Double.POSITIVE_INFINITY;
    boolean isAccepted;

    Swap(User user, double arrivedAt) {
      this.user = user;
      this.arrivedAt = arrivedAt;
    }
  }

  private static final Map<User, CallerName> SHARED =
      Map.of(
          User.APP, new CallerName.ApiKey("app"),
          User.BEHIND_ONE_ADDRESS, new CallerName.IpAddress("shared"));

  private final Load load;
  private final World world;
  private final Random random;
  private final List<User> users;
  private final boolean prepares;
  private final List<Swap> swaps = new ArrayList<>();
  private final Map<XtId, Swap> accepted = new HashMap<>();
  private final Map<ReputationBook.Key, Reputation> reputations = new HashMap<>();

  /**
   * Schedules the arrivals, which are spread evenly over the kinds of user and the groups.
   *
   * @param groups the sets of rollups on which the users swap
   * @param prepares whether each xT has a quote of its own, which finds its messages
   */
  Arrivals(
      Machine machine,
      long seed,
      double perSecond,
      List<User> users,
      List<List<ChainId>> groups,
      boolean prepares) {
    var rollups = groups.stream().flatMap(List::stream).distinct().count();
    this.load = machine.load(Plan.quiet(seed, (int) rollups, SLOTS));
    this.world = load.world();
    this.random = new Random(seed);
    this.users = users;
    this.prepares = prepares;
    world.onCommit(xts ->
        xts.stream()
            .map(accepted::get)
            .filter(Objects::nonNull)
            .forEach(it -> it.committedAt = now()));
    world.onAdoption(block ->
        world.rollups().stream()
            .filter(rollup -> rollup.chain().equals(block.chain()) && !world.isCalm())
            .forEach(rollup -> world.users().sendLocal(rollup, new Op.Count())));
    for (double second = -WARM_UP;
        second < SECONDS;
        second += random.nextExponential() / perSecond) {
      var user = users.get(swaps.size() % users.size());
      arrive(new Swap(user, second), groups.get(random.nextInt(groups.size())));
    }
  }

  private void arrive(Swap swap, List<ChainId> chains) {
    swaps.add(swap);
    var wallet = Transaction.account(swaps.size());
    if (swap.user == User.APP ? random.nextBoolean() : swap.user != User.NEW_WALLET) {
      grant(wallet, chains, GAS_OF_A_SWAP, MAX_REPUTATION);
    }
    var caller = SHARED.getOrDefault(swap.user, new CallerName.IpAddress(wallet.toString()));
    var xt = world.users().request(XtKind.HOT, chains, wallet, 0);
    at(swap.arrivedAt, () -> send(swap, xt, caller));
  }

  /** Asks for a quote until the queue gives one, and then submits the xT. */
  private void send(Swap swap, XtRequest xt, CallerName caller) {
    if (world.isCalm()) {
      world.users().kinds().remove(xt.id());
    } else if (world.xts().overload().admitsQuote(xt.chains(), caller)) {
      if (prepares) {
        world.xts().prepare(xt.id(), world.stage().transactions().scriptedWrites(xt));
      }
      swap.isAccepted = true;
      accepted.put(xt.id(), swap);
      world.users().submitOnce(xt, caller, random.nextInt(1, 100), LIFETIME);
    } else {
      world.stage().clock().after(random.nextInt(1_000, 8_000), () -> send(swap, xt, caller));
    }
  }

  /**
   * Gives a wallet at least {@code least} reputation. Each order of magnitude is equally likely.
   */
  void grant(Address wallet, List<ChainId> chains, long least, long most) {
    var gas = least * Math.pow(Math.max(1, most / (double) least), random.nextDouble());
    reputations.put(
        new ReputationBook.Key(wallet, new TreeSet<>(chains)), new Reputation((long) gas));
  }

  /** Lists the callers that several honest users share. */
  List<CallerName> sharedCallers() {
    return users.stream().map(SHARED::get).filter(Objects::nonNull).toList();
  }

  World world() {
    return world;
  }

  void at(double second, Runnable action) {
    world
        .stage()
        .clock()
        .at(world.endOfFaults().plusMillis((long) (1_000 * (second - SECONDS))), action);
  }

  /** Runs the network with all its invariants. */
  Arrivals run() {
    world.xts().grant(reputations);
    load.run();
    return this;
  }

  /** Runs the network only until the measured minute ends. */
  Arrivals runMinute() {
    world.xts().grant(reputations);
    world.runUntilCalm();
    return this;
  }

  /** Returns the honest arrivals a second in the measured minute. */
  double arrivals() {
    return swaps.stream().filter(it -> it.arrivedAt >= 0).count() / (double) SECONDS;
  }

  /** Returns the honest commits a second in the measured minute. */
  double rate() {
    return swaps.stream().filter(it -> it.committedAt >= 0 && it.committedAt < SECONDS).count()
        / (double) SECONDS;
  }

  /** Counts the swaps that the queue accepted, but that never committed. */
  long countExpired() {
    return swaps.stream().filter(it -> it.isAccepted && Double.isInfinite(it.committedAt)).count();
  }

  /**
   * Returns the percentage of these users' swaps that committed within so many seconds of their
   * arrival. Counts only the swaps for which that time lies within the measured minute.
   */
  int percentWithin(int seconds, User user) {
    var measured =
        swaps.stream()
            .filter(it -> it.user == user && it.arrivedAt >= 0 && it.arrivedAt < SECONDS - seconds)
            .toList();
    var inTime = measured.stream().filter(it -> it.committedAt - it.arrivedAt <= seconds).count();
    return (int) (100 * inTime / measured.size());
  }

  private double now() {
    return SECONDS
        - Duration.between(world.stage().clock().now(), world.endOfFaults()).toMillis() / 1e3;
  }
}
