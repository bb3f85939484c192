package network.superblock.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import network.superblock.bench.age.AgeOptions;
import network.superblock.bench.network.DevnetHost;
import network.superblock.bench.network.WarmDevnet;
import network.superblock.bench.report.JsonReport;
import network.superblock.bench.report.Machine;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Table;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the benchmarks and prints their results. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Measures the network on this machine and compares with the targets.")
public final class BenchCommand implements Callable<Integer> {

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "<name>",
      description = "the benchmarks to run: ${COMPLETION-CANDIDATES}")
  private List<Suite> only = List.of();

  @Option(
      names = "--main",
      description = "run the benchmarks from 'baseline' to 'distance', in addition to --only")
  private boolean mainParts;

  @Option(names = "--short", description = "measure for a third of the time")
  private boolean brief;

  @Option(
      names = "--without-c2",
      description =
          "run all services without the optimizing compiler, which is slow to warm up on few cores")
  private boolean withoutC2;

  @Option(
      names = "--out",
      paramLabel = "<file>",
      defaultValue = "tools/bench/target/bench.json",
      description = "where the numbers are written as JSON (${DEFAULT-VALUE})")
  private Path out = Path.of("bench.json");

  @Option(
      names = "--baseline",
      paramLabel = "<folder>",
      description =
          "a build of another commit, as .ci/build-released makes it, for the two baselines")
  private Optional<Path> baseline = Optional.empty();

  @Mixin private MarketOptions market = new MarketOptions();
  @Mixin private AgeOptions age = new AgeOptions();

  public static void main(String[] args) {
    System.exit(new CommandLine(new BenchCommand()).execute(args));
  }

  @Override
  public Integer call() throws IOException {
    // Set the log directory first: Logback reads it when it writes its first line.
    var logs = out.toAbsolutePath().resolveSibling("logs");
    System.setProperty("superblock.logs", logs.toString());
    var machine = Machine.current();
    System.out.println(machine.describe());
    var results = new Results(System.out::println);
    var began = Instant.now();
    System.setProperty(DevnetHost.WITHOUT_C2, String.valueOf(withoutC2));
    try (var warm = new WarmDevnet()) {
      for (var each : chosen()) {
        measure(each, warm, results);
      }
    }
    System.out.println();
    Table.of(results).forEach(System.out::println);
    System.out.println("took " + Duration.between(began, Instant.now()).toSeconds() + " s");
    JsonReport.write(out, machine, began, results);
    System.out.println("written to " + out);
    return results.failures().isEmpty() ? 0 : 1;
  }

  private void measure(Suite each, WarmDevnet warm, Results results) {
    results.reportProgress(each.toString());
    try {
      if (!each.sharesDevnet()) {
        warm.close();
      }
      each.benchmark(warm, baseline, market, age)
          .run(brief ? RunFraction.SHORT : RunFraction.FULL, results);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      results.failed(each.toString(), e);
    } catch (Exception | LinkageError | AssertionError e) {
      // A benchmark that fails must not hide the others.
      results.failed(each.toString(), e);
    }
  }

  private Set<Suite> chosen() {
    var chosen = EnumSet.noneOf(Suite.class);
    chosen.addAll(only);
    if (mainParts) {
      chosen.addAll(Suite.mainParts());
    }
    return chosen.isEmpty() ? EnumSet.allOf(Suite.class) : chosen;
  }
}
