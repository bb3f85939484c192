package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Latencies;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.ChainId;

/**
 * Two rollups on geth, each with a geth that checks its blocks, and blocks of one second: how soon
 * xTs are decided and in blocks, and how late blocks are under load and without the publisher.
 */
public final class RollupsBenchmark implements Benchmark {

  private static final int XTS = 60;
  private static final int FAR_XTS = 20;
  private static final Duration LOAD = Duration.ofSeconds(30);
  private static final int STEADY = 100;
  private static final int HEAVY = 200;
  private static final Duration TWO_BLOCK_TIMES = Duration.ofSeconds(2);
  private static final double LATE_MILLIS = 250;
  private static final double BLOCK_MILLIS = 1000;

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    try (var devnet = DevnetProcess.start(onGeth(), results::tell);
        var network = new MeasuredNetwork(devnet)) {
      results.tell("  warms up");
      var _ = network.under(STEADY, fraction, true);
      network.xts.forget();
      results.tell("  one xT at a time");
      network.xts.send(fraction.of(XTS));
      latencies(network.xts, results);
      delays("without xTs", network.under(STEADY, fraction, false), results);
      delays("with xTs", network.under(STEADY, fraction, true), results);
      heavyLoad(devnet, network, fraction, results);
      withdrawals(devnet, results);
    }
    bareClient(fraction, results);
    farAway(fraction, results);
    withoutPublisher(fraction, results);
  }

  private static void farAway(RunFraction fraction, Results results) throws Exception {
    var distance = "-D" + DevnetHost.DISTANCE + "=PT0.04S";
    try (var devnet = DevnetProcess.start(onGeth(distance), results::tell);
        var network = new MeasuredNetwork(devnet)) {
      network.xts.send(fraction.of(FAR_XTS));
      add(
          results,
          "far.included.p50",
          "the same, 40 ms each way between every rollup and Kafka, p50",
          network.xts.included.median(),
          1500);
    }
  }

  private static List<String> onGeth(String... more) {
    var options = new ArrayList<String>();
    options.add("-D" + DevnetHost.CLIENT + "=GETH");
    options.addAll(List.of(more));
    return options;
  }

  private static final class MeasuredNetwork implements AutoCloseable {

    final Map<ChainId, HeadMonitor> heads = new TreeMap<>();
    final RunningXts xts;

    MeasuredNetwork(DevnetProcess devnet) {
      devnet.nodes().forEach((chain, node) -> heads.put(chain, new HeadMonitor(node)));
      this.xts = new RunningXts(devnet, heads);
    }

    /** How late the blocks are while people pay on both rollups. */
    Latencies under(int perSecond, RunFraction fraction, boolean withXts)
        throws InterruptedException {
      var payments = new ArrayList<Payments>();
      for (var chain : heads.keySet()) {
        payments.add(Payments.start(xts.sequencer(chain), perSecond, fraction.of(LOAD)));
      }
      var from = Instant.now();
      whileXtsRun(withXts, fraction.of(LOAD));
      payments.forEach(Payments::close);
      var delays = new Latencies();
      heads.values().forEach(each -> each.delaysSince(from, delays));
      return delays;
    }

    void whileXtsRun(boolean doRun, Duration time) throws InterruptedException {
      var sender = Thread.ofVirtual().unstarted(xts::keepSending);
      if (doRun) {
        sender.start();
      }
      Thread.sleep(time);
      sender.interrupt();
      if (doRun) {
        sender.join();
      }
    }

    @Override
    public void close() {
      xts.close();
      heads.values().forEach(HeadMonitor::close);
    }
  }

  private static void latencies(RunningXts xts, Results results) {
    add(results, "decided.p50", "xT sent -> Decided read, p50", xts.decided.median(), 150);
    add(results, "decided.p99", "xT sent -> Decided read, p99", xts.decided.percentile(99), 800);
    add(
        results,
        "included.p50",
        "xT sent -> receipt of both clients, p50",
        xts.included.median(),
        1000);
    add(
        results,
        "included.p99",
        "xT sent -> receipt of both clients, p99",
        xts.included.percentile(99),
        2200);
  }

  private static void delays(String when, Latencies delays, Results results) {
    add(
        results,
        "late." + when.replace(' ', '.'),
        "a block's delay, %d payments/s on each of two rollups, %s, p99".formatted(STEADY, when),
        delays.percentile(99),
        LATE_MILLIS);
  }

  private static void heavyLoad(
      DevnetProcess devnet, MeasuredNetwork network, RunFraction fraction, Results results)
      throws InterruptedException {
    var rollup = Rollup.number(0);
    var heads = requireNonNull(network.heads.get(rollup.chain()));
    var time = fraction.of(LOAD);
    var payments = Payments.start(network.xts.sequencer(rollup.chain()), HEAVY, time);
    var before = processorTime(devnet.handle(), "rollup-" + rollup.chain());
    try (payments) {
      network.whileXtsRun(true, time);
    }
    var used = processorTime(devnet.handle(), "rollup-" + rollup.chain()).minus(before);
    results.add(
        Measurement.of(
                "payments.in.time",
                "of %d payments/s on one rollup, in a block within two block times"
                    .formatted(HEAVY),
                payments.includedWithin(TWO_BLOCK_TIMES, heads),
                "%")
            .against(Target.atLeast(99)));
    results.add(
        Measurement.of(
            "payments.rate",
            "    payments taken",
            payments.count() / (time.toMillis() / 1000.0),
            "/s"));
    results.add(
        Measurement.of(
            "payments.processor",
            "    processor time of the rollup's geth, for each",
            (double) used.toMillis() / payments.count(),
            "ms"));
  }

  /** Puts the same load on a client that is in no network. */
  private static void bareClient(RunFraction fraction, Results results)
      throws InterruptedException {
    try (var bare = BareClient.start(Rollup.number(0))) {
      var time = fraction.of(LOAD);
      var payments = Payments.start(bare.users(), HEAVY, time);
      var before = processorTime(ProcessHandle.current(), "geth");
      Thread.sleep(time);
      payments.close();
      var used = processorTime(ProcessHandle.current(), "geth").minus(before);
      results.add(
          Measurement.of(
              "payments.processor.bare",
              "    of a bare geth that makes the same blocks",
              (double) used.toMillis() / payments.count(),
              "ms"));
    }
  }

  /** Sums the processor time of the descendants that were started with {@code argument}. */
  private static Duration processorTime(ProcessHandle parent, String argument) {
    return parent
        .descendants()
        .map(ProcessHandle::info)
        .filter(each -> each.commandLine().orElse("").contains(argument))
        .flatMap(each -> each.totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static void withdrawals(DevnetProcess devnet, Results results) {
    var votes = 0.0;
    var withdrawn = 0.0;
    for (var sequencer : devnet.sequencers().values()) {
      votes += counter(sequencer, "superblock.sequencer.votes", "ballot:commit");
      withdrawn += counter(sequencer, "superblock.sequencer.votes.withdrawn");
    }
    results.add(
        Measurement.of("votes.withdrawn", "votes withdrawn, of all", 100 * withdrawn / votes, "%")
            .against(Target.atMost(3)));
  }

  /** These counters exist only from their first count on. */
  private static double counter(URI service, String name, String... tags) {
    try {
      return new SuperblockClient(service).actuator().metric(name, tags).value();
    } catch (ApiException.Refused e) {
      if (e.problem().status() != 404) {
        throw e;
      }
      return 0;
    }
  }

  private static void withoutPublisher(RunFraction fraction, Results results) throws Exception {
    var processes = "-D" + DevnetHost.HOSTING + "=PROCESSES";
    try (var devnet = DevnetProcess.start(onGeth(processes), results::tell);
        var network = new MeasuredNetwork(devnet)) {
      network.xts.send(1);
      var from = Instant.now();
      var pid = Files.readString(devnet.data().resolve("processes/slot-service.pid")).strip();
      ProcessHandle.of(Long.parseLong(pid)).orElseThrow().destroyForcibly();
      Thread.sleep(fraction.of(LOAD));
      var gap =
          network.heads.values().stream()
              .map(heads -> heads.longestGapSince(from))
              .max(Duration::compareTo)
              .orElseThrow();
      add(
          results,
          "publisher.killed",
          "longest time without a block when the publisher is killed",
          (double) gap.toMillis(),
          BLOCK_MILLIS + LATE_MILLIS);
    }
  }

  private static void add(Results results, String id, String what, double millis, double most) {
    results.add(Measurement.of("rollups." + id, what, millis, "ms").against(Target.atMost(most)));
  }
}
