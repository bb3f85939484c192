package network.superblock.cli.audit;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import network.superblock.cli.audit.domain.Observation;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.cli.audit.domain.Observation.Level;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.L1Option;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.TokensOption;
import network.superblock.cli.command.Waiting;
import network.superblock.ethereum.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** Audits a network without trusting its publisher. See docs/rollups/audit.md. */
@Command(
    name = "audit",
    description = "Checks the heads on L1, the xTs and the bridge, without asking the publisher.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:the audit is clean",
      "1:it has a finding",
      "2:an option or argument is wrong",
      "3:it has no finding, but could not check everything"
    })
public final class AuditCommand implements Callable<Integer> {

  private static final int TRIES = 3;
  private static final Duration RETRY = Duration.ofMillis(500);
  private static final Duration POLL = Duration.ofSeconds(3);

  @Mixin private L1Option l1 = new L1Option();

  @Option(
      names = "--settlement",
      required = true,
      paramLabel = "<address>",
      description = "the settlement contract on L1")
  private Address settlement = Address.ZERO;

  @Option(
      names = "--rollup",
      required = true,
      arity = "1..*",
      paramLabel = "<url>",
      description = "a rollup's JSON-RPC; give one for each rollup")
  private List<URI> rollups = new ArrayList<>();

  @Option(
      names = "--from-l1-block",
      paramLabel = "<n>",
      description = "skip the heads before this L1 block (0)")
  private long fromL1Block;

  @Option(
      names = "--lag-timeout",
      paramLabel = "<time>",
      converter = Waiting.Limit.class,
      description = "how long a rollup may omit an xT that its partner has executed (15m)")
  private Duration lagTimeout = Duration.ofMinutes(15);

  @Mixin private TokensOption tokens = new TokensOption();

  @Option(names = "--follow", description = "never stop, and serve metrics for Prometheus")
  private boolean follow;

  @Option(names = "--port", paramLabel = "<port>", description = "the port of these metrics (9464)")
  private int port = 9464;

  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws IOException, InterruptedException {
    var audit =
        new Audit(
            l1.url(), settlement, Math.max(0, fromL1Block), rollups, lagTimeout, tokens.only());
    return follow ? follow(audit) : once(audit);
  }

  private int once(Audit audit) throws InterruptedException {
    var report = readToTheEnd(audit);
    // Retry, because a reorg or a node's short outage can make one audit pass fail.
    for (var tries = 1; tries < TRIES && hasFailed(report); tries++) {
      Thread.sleep(RETRY);
      report = readToTheEnd(audit);
    }
    report.observations().forEach(each -> print(labelOf(each), each));
    var findings = report.count(Level.FINDING);
    var unchecked = report.count(Level.UNCHECKED);
    var result = findings > 0 ? "finding" : unchecked > 0 ? "incomplete" : "clean";
    var summary = JsonMapper.shared().createObjectNode().put("result", result);
    output.item(summary.put("heads", report.checkedHeads()).put("read", report.progress()));
    return findings > 0 ? Exit.NO : unchecked > 0 ? Exit.UNREACHABLE : Exit.OK;
  }

  private static boolean hasFailed(Audit.Report report) {
    return report.observations().stream().anyMatch(each -> each.kind() == Kind.UNREAD);
  }

  /**
   * Runs the audit until it has read all chains to their end. Violations are printed at once,
   * because a hostile node could keep the audit reading forever.
   */
  private Audit.Report readToTheEnd(Audit audit) {
    var printed = new HashSet<Observation>();
    var report = audit.round();
    while (report.isReading()) {
      for (var each : report.observations()) {
        if (each.kind().level() == Level.FINDING && printed.add(each)) {
          output.note("Found so far: %s: %s".formatted(each.kind().label(), each.text()));
        }
      }
      output.note("Reading: " + report.progress());
      report = audit.round();
    }
    return report;
  }

  /** Audits continuously until interrupted, and prints only changes. */
  private int follow(Audit audit) throws IOException {
    try (var metrics = new AuditMetrics(port)) {
      output.note("Metrics are on port %d at /actuator/prometheus".formatted(metrics.port()));
      var before = List.<Observation>of();
      while (true) {
        var report = audit.round();
        metrics.show(report);
        // Do not report a rollup that is briefly behind its partner in executing xTs, because that
        // is normal on a busy network.
        var now = report.observations().stream().filter(it -> it.kind() != Kind.BEHIND).toList();
        for (var old : before) {
          if (!now.contains(old) && old.kind().level() != Level.NOTE) {
            print("over", old);
          }
        }
        for (var each : now) {
          if (!before.contains(each)) {
            print(labelOf(each), each);
          }
        }
        before = now;
        if (report.isReading()) {
          output.note("Reading: " + report.progress());
        }
        Thread.sleep(report.isReading() ? Duration.ZERO : POLL);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Exit.OK;
    }
  }

  private static String labelOf(Observation observation) {
    return observation.kind().level().name().toLowerCase(Locale.ROOT);
  }

  private void print(String level, Observation observation) {
    var name = observation.kind().label();
    var json = JsonMapper.shared().createObjectNode().put("level", level).put("name", name);
    output.println(
        output.isJson()
            ? json.put("text", observation.text())
            : "%-9s %s: %s".formatted(level, name, observation.text()));
  }
}
