package network.superblock.bench.rollups;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.TokenContract;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.embedded.Polling;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.ethereum.signature.SigningKey;

/** Measures swaps on one pool through the relayer, on two OP Stack rollups. */
public final class OrdersBenchmark implements Benchmark {

  private static final int USERS = 200;
  private static final int SINGLE_ORDERS = 40;
  private static final Duration LOAD = Duration.ofSeconds(30);

  /** The SDK waits this long before it posts an order again. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The SDK waits this long for an order. */
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final Duration INCLUSION = Duration.ofMinutes(1);

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    try (var devnet = OpStackBenchmark.start(RollupClient.OP_STACK, results)) {
      var sender = new OrderSender(new SuperblockClient(devnet.console()), PAUSE);
      var swaps = new Swaps(devnet, sender, results);
      double transfers;
      try (var wallets = new XtWallets(devnet)) {
        transfers = OpStackBenchmark.transfersPerSecond(wallets, fraction, results);
      }
      results.tell("  transfers: %.1f/s".formatted(transfers));

      var rate = swaps.warmRate(fraction.of(LOAD));
      var what = "swaps on one pool: %.1f/s, bundled transfers %.1f".formatted(rate, transfers);
      results.add(
          Measurement.of("orders.swaps", what, 100 * rate / transfers, "%")
              .against(Target.atLeast(50)));

      sender.answered.clear();
      var millis = swaps.oneByOne(fraction.of(SINGLE_ORDERS)).median();
      var time =
          "order posted -> result with logs, p50; the relayer answers in %.0f ms"
              .formatted(sender.answered.median());
      results.add(
          Measurement.of("orders.result.p50", time, millis, "ms").against(Target.atMost(300)));
      swaps.checkBalances();
    }
  }

  /** Measures only the rate, on a devnet of any build. */
  static double perSecond(DevnetProcess devnet, RunFraction fraction, Results results)
      throws Exception {
    var sender = new OrderSender(new SuperblockClient(devnet.console()), PAUSE);
    var swaps = new Swaps(devnet, sender, results);
    var rate = swaps.warmRate(fraction.of(LOAD));
    swaps.checkBalances();
    return rate;
  }

  /** Lets users swap on an app that it deploys. Each user waits for the last order's result. */
  private static final class Swaps {

    private final DevnetProcess devnet;
    private final OrderSender sender;
    private final Results results;
    private final Demos rollups;
    private final SwapApp app;
    private final List<SwapUser> users;

    Swaps(DevnetProcess devnet, OrderSender sender, Results results) {
      results.tell("  deploys the swap, and funds its users");
      this.devnet = devnet;
      this.sender = sender;
      this.results = results;
      var random = new SecureRandom();
      this.rollups = new Demos(devnet.sequencers(), random);
      var a = rollups.rollup(devnet.sequencers().firstKey());
      this.app = SwapApp.deploy(a, rollups.rollup(devnet.sequencers().lastKey()));
      var feeRecipient = new SuperblockClient(devnet.console()).relayer().terms().address();
      this.users =
          Stream.generate(() -> new SwapUser(SigningKey.generate(random), app, feeRecipient))
              .limit(USERS)
              .toList();
      app.fund(a, users);
    }

    /** Measures a second load. The first one earns the users and the keys their credit. */
    double warmRate(Duration time) throws Exception {
      var _ = perSecond("swaps to warm up", time);
      return perSecond("swaps", time);
    }

    /** Lets all users swap for this long. The rate includes the wait for the last results. */
    double perSecond(String name, Duration time) throws Exception {
      var processor = devnet.processorMillis();
      var before = committed();
      var begin = System.nanoTime();
      var end = Instant.now().plus(time);
      var tasks =
          users.stream()
              .<Callable<SwapUser>>map(user ->
                  () -> {
                    do {
                      sender.relay(user.nextOrder()).ifPresent(user::book);
                    } while (Instant.now().isBefore(end));
                    return user;
                  });
      runAll(name, tasks.toList(), time);
      var count = committed() - before;
      var rate = count * 1e9 / (System.nanoTime() - begin);
      results.tell(
          "  %s: %d, %.1f/s; processor ms for each: %s"
              .formatted(name, count, rate, devnet.describeProcessorMillis(processor, count)));
      return rate;
    }

    /** Times single orders at random moments of a block. A time includes the order's retries. */
    Latencies oneByOne(int count) throws Exception {
      var latencies = new Latencies();
      var random = new Random(1);
      var block = OpChainOptions.BLOCK_TIME;
      Callable<Latencies> task =
          () -> {
            for (var user : users.subList(0, count)) {
              var order = user.nextOrder();
              Thread.sleep(PAUSE.plusMillis(random.nextLong(block.toMillis())));
              var begin = System.nanoTime();
              sender
                  .relay(order)
                  .ifPresent(logs -> {
                    latencies.add(System.nanoTime() - begin);
                    user.book(logs);
                  });
            }
            return latencies;
          };
      runAll("single orders", List.of(task), PAUSE.plus(block).multipliedBy(count));
      return latencies;
    }

    /** Balances show a swap only once blocks hold it. */
    void checkBalances() {
      if (!Polling.until(INCLUSION, () -> wrongBalances().isEmpty())) {
        var wrong = wrongBalances();
        throw new IllegalStateException(
            "%d balances are wrong, such as %s"
                .formatted(wrong.size(), wrong.stream().limit(4).toList()));
      }
      results.tell("  all balances add up after %d swaps".formatted(committed()));
    }

    private List<String> wrongBalances() {
      return app.wrongBalances(
          users,
          (chain, token, account) ->
              rollups.rollup(chain).read(token, TokenContract.balanceOf(account)));
    }

    private int committed() {
      return Math.toIntExact(users.stream().mapToLong(SwapUser::sold).sum() / SwapUser.AMOUNT);
    }

    /** Runs tasks that should end soon after {@code time}, and lists their failures in any case. */
    private <T> void runAll(String name, List<Callable<T>> tasks, Duration time) throws Exception {
      try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        var limit = time.plus(PATIENCE).toMillis();
        for (var task : threads.invokeAll(tasks, limit, TimeUnit.MILLISECONDS)) {
          if (task.isCancelled()) {
            throw new TimeoutException(
                "%s: an order has no end after %s".formatted(name, PATIENCE));
          }
          task.get();
        }
      } finally {
        var failures = sender.takeFailures();
        results.tell("  %s met %d kinds of refusals and aborts".formatted(name, failures.size()));
        failures.forEach((kind, count) -> results.tell("    %5d x %s".formatted(count, kind)));
      }
    }
  }
}
