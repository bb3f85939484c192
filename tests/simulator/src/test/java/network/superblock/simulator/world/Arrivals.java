package network.superblock.simulator.world;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.queue.CallerName;
import network.superblock.simulator.Plan;
import network.superblock.simulator.ethereum.Op;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.xtqueue.domain.scheduler.Backlog;

/**
 * Users who arrive at a fixed mean rate and swap on a busy pool. Nobody waits for another, each is
 * a caller of its own, and each asks again after a refusal. Times are seconds from the start of the
 * minute that is measured.
 */
final class Arrivals {

  static final int SECONDS = 60;
  private static final int WARM_UP = 24;
  private static final int SLOTS = 8;
  private static final Duration LIFETIME = Duration.ofSeconds(30);

  /** A wallet has one xT at a time. */
  final class Wallet {
    private final Address address = Transaction.account(++wallets);
    private final String caller;
    private long nonce;

    Wallet(String caller) {
      this.caller = caller;
    }

    /** Asks for a quote until it gets one, and then sends the xT. */
    void send(XtKind kind, Runnable afterCommit) {
      if (world.isCalm()) {
        return;
      }
      if (!world.xts().admits(new CallerName.IpAddress(caller), Backlog.Work.QUOTE)) {
        refused.add(caller);
        world.stage().clock().after(random.nextInt(1_000, 8_000), () -> send(kind, afterCommit));
        return;
      }
      var xt = world.users().request(kind, List.of(Scene.A, Scene.B), address, nonce);
      onCommit.put(
          xt.id(),
          () -> {
            nonce++;
            afterCommit.run();
          });
      world.users().submit(xt, new CallerName.IpAddress(caller), LIFETIME);
    }
  }

  /**
   * What the honest users have met in the measured minute.
   *
   * @param arrivals how many came in a second
   * @param rate their commits a second
   * @param median the seconds from an arrival to its commit
   * @param slowestNewWallet the same for the slowest of eight new wallets
   * @param expired how many accepted swaps never committed
   */
  record Result(
      double arrivals,
      double rate,
      double median,
      double slowestNewWallet,
      long expired,
      boolean wasAnyoneRefused) {}

  private final Load load;
  private final World world;
  private final Random random;
  private final Map<XtId, Runnable> onCommit = new HashMap<>();
  private final Deque<Wallet> idle = new ArrayDeque<>();
  private final Set<String> refused = new HashSet<>();
  private final List<Double> times = new ArrayList<>();
  private final Map<Integer, Double> ofNewWallets = new HashMap<>();
  private int wallets;
  private int arrived;

  Arrivals(Machine machine, long seed, double perSecond) {
    load = machine.load(Plan.quiet(seed, 2, SLOTS));
    world = load.world();
    random = new Random(seed);
    world
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof SlotRecord.Decided end && end.decision().isCommit()) {
            end.xts().stream()
                .map(onCommit::remove)
                .filter(Objects::nonNull)
                .forEach(next -> world.stage().clock().after(50, next));
          }
        });
    world.onAdoption(block ->
        world.rollups().stream()
            .filter(rollup -> rollup.chain().equals(block.chain()) && !world.isCalm())
            .forEach(rollup -> world.users().sendLocal(rollup, new Op.Count())));
    for (double second = -WARM_UP;
        second < SECONDS;
        second += random.nextExponential() / perSecond) {
      at(second, this::arrive);
    }
    IntStream.iterate(3, second -> second + 6)
        .limit(8)
        .forEach(second -> {
          ofNewWallets.put(second, Double.POSITIVE_INFINITY);
          at(
              second,
              () -> newUser().send(XtKind.HOT, () -> ofNewWallets.put(second, now() - second)));
        });
  }

  Wallet walletOf(int attacker) {
    return new Wallet("attacker-" + attacker);
  }

  /** Returns an attacker's wallet whose reputation just covers each xT. */
  Wallet walletWithReputation(int attacker) {
    var wallet = walletOf(attacker);
    world.xts().trust(wallet.address);
    return wallet;
  }

  void at(double second, Runnable action) {
    world
        .stage()
        .clock()
        .at(world.endOfFaults().plusMillis((long) (1_000 * (second - SECONDS))), action);
  }

  /** Runs the network with all its invariants. */
  Result run() {
    load.run();
    var kinds = world.users().kinds();
    return new Result(
        arrived / (double) SECONDS,
        times.size() / (double) SECONDS,
        times.stream().sorted().skip(times.size() / 2).findFirst().orElse(Double.NaN),
        Collections.max(ofNewWallets.values()),
        onCommit.keySet().stream().filter(xt -> kinds.get(xt) == XtKind.HOT).count(),
        refused.stream().anyMatch(caller -> caller.startsWith("user")));
  }

  private Wallet newUser() {
    return new Wallet("user-" + wallets);
  }

  private void arrive() {
    var wallet = idle.isEmpty() ? newUser() : idle.remove();
    var arrivedAt = now();
    arrived += arrivedAt >= 0 ? 1 : 0;
    wallet.send(
        XtKind.HOT,
        () -> {
          if (now() >= 0 && now() < SECONDS) {
            times.add(now() - arrivedAt);
          }
          idle.add(wallet);
        });
  }

  private double now() {
    return SECONDS
        - Duration.between(world.stage().clock().now(), world.endOfFaults()).toMillis() / 1e3;
  }
}
