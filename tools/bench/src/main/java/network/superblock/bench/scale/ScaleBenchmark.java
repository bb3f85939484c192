package network.superblock.bench.scale;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.RollupClient;
import org.apache.kafka.clients.admin.Admin;

/**
 * Grows one network from 2 to 200 scripted rollups, and measures the publisher at each size. See
 * docs/operators/production.md.
 */
public final class ScaleBenchmark implements Benchmark {

  private static final List<Integer> SIZES = List.of(2, 20, 200);
  private static final Duration SLOT = Duration.ofSeconds(12);
  private static final int COLD_SLOTS = 4;

  /**
   * How long the benchmark waits after adding rollups. It is not a whole number of seconds, so that
   * measuring does not start on a slot or block boundary.
   */
  private static final Duration WARM_UP = Duration.ofMillis(9_700);

  private static final int MEASURED_SLOTS = 4;
  private static final double SECONDS_A_DAY = 86_400;

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    var facts =
        NetworkFacts.create(
            SLOT, SIZES.getFirst(), List.of(RollupClient.ANVIL), Instant.now(), new SecureRandom());
    try (var shutdown = new ShutdownSequence()) {
      // Stop the service processes even if the benchmark is interrupted.
      Runtime.getRuntime().addShutdownHook(new Thread(shutdown::close));
      var publisher =
          new PublisherProcesses(facts, shutdown, line -> results.reportProgress("  " + line));
      var load = shutdown.add("load", new ScriptedLoad(facts, publisher));
      var kafka =
          shutdown.add("admin", Admin.create(Map.of("bootstrap.servers", publisher.kafka())));
      for (int size : SIZES) {
        results.reportProgress("  growing to " + size + " rollups");
        load.growTo(size);
        // Discard the first metrics snapshot, because it triggers class loading in the block store.
        var _ = ResourceUse.of(publisher, kafka);
        var coldSlots = size == SIZES.getFirst() ? fraction.of(COLD_SLOTS) : 0;
        var _ = load.watch(SLOT.multipliedBy(coldSlots).plus(WARM_UP));
        var before = ResourceUse.of(publisher, kafka);
        var time = SLOT.multipliedBy(fraction.of(MEASURED_SLOTS));
        var timeliness = load.watch(time);
        var report = new SizeReport(size, results);
        report.resources(before, ResourceUse.of(publisher, kafka));
        report.timeliness(timeliness, time);
      }
    }
  }

  /** Reports the scale benchmark's measurements for one number of rollups. */
  private record SizeReport(int rollups, Results results) {

    void resources(ResourceUse before, ResourceUse after) {
      var seconds = Duration.between(before.at(), after.at()).toMillis() / 1e3;
      growth(before.processorMillis(), after.processorMillis())
          .forEach((name, millis) ->
              add("processor." + name, name + ", of one core", millis / 10.0 / seconds, "%"));
      var validation = after.validationSeconds() - before.validationSeconds();
      add("validation", "the block store's loop is busy", 100 * validation / seconds, "%");
      var topics = growth(before.topicBytes(), after.topicBytes());
      topics.values().removeIf(bytes -> bytes == 0);
      topics.forEach((topic, bytes) ->
          add("kafka." + topic, "written to " + topic, bytes / 1e3 / seconds, "kB/s"));
      var gigabytesADay = SECONDS_A_DAY / seconds / 1e9;
      var kafka = topics.values().stream().mapToLong(Long::longValue).sum();
      add("disk.kafka", "Kafka's disk grows, one copy", kafka * gigabytesADay, "GB/day");
      var postgres = after.databaseBytes() - before.databaseBytes();
      add("disk.postgres", "the database grows", postgres * gigabytesADay, "GB/day");
    }

    void timeliness(Timeliness seen, Duration time) {
      double seconds = time.toSeconds();
      var blocks = seen.acceptedBlocks.get() / seconds;
      results.add(
          of("blocks", "accepted blocks", blocks, "/s").against(Target.atLeast(0.9 * rollups)));
      add("xts", "committed xTs", seen.committedXts.get() / seconds, "/s");
      add("lag.p50", "from a block to its verdict, p50", seen.verdicts.median(), "ms");
      // Each verdict should take under one block time, or the block store would fall behind.
      results.add(
          of("lag.p99", "from a block to its verdict, p99", seen.verdicts.percentile(99), "ms")
              .against(Target.atMost(1000)));
      add("seal", "from the cutover to the seal, worst", seen.seals.percentile(100), "ms");
      // A slot stops accepting xTs 4 s before its end, so closing it should take at most 4 s.
      results.add(
          of(
                  "close",
                  "from the cutover to the closed slot, worst",
                  seen.closings.percentile(100),
                  "ms")
              .against(Target.atMost(4000)));
    }

    private static SortedMap<String, Long> growth(Map<String, Long> from, Map<String, Long> to) {
      var growth = new TreeMap<>(to);
      growth.replaceAll((name, value) -> value - from.getOrDefault(name, 0L));
      return growth;
    }

    private void add(String id, String what, double value, String unit) {
      results.add(of(id, what, value, unit));
    }

    private Measurement of(String id, String what, double value, String unit) {
      return Measurement.of(
          "scale." + rollups + "." + id, rollups + " rollups: " + what, value, unit);
    }
  }
}
