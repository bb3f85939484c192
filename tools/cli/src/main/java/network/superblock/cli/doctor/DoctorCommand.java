package network.superblock.cli.doctor;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.command.Exit;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.L1Option;
import network.superblock.cli.command.NetworkOption;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.TokensOption;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.command.Waiting;
import network.superblock.cli.kafka.KafkaOption;
import network.superblock.cli.kafka.LostRecords;
import network.superblock.cli.network.L1Slots;
import network.superblock.cli.xt.MaxFeeOption;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeException;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Diagnoses a network's problems and suggests fixes. */
@Command(
    name = "doctor",
    description = {
      "Checks a network's services, keys, funds and rollups, and can send a test xT.",
      "It needs only the network's URL. With --kafka and --l1 it checks those too."
    })
public final class DoctorCommand implements Callable<Integer> {

  /** The block age at which a rollup counts as stalled, as in the RollupStalled alert. */
  private static final Duration STANDSTILL = Duration.ofMinutes(1);

  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(2);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private NetworkOption network = new NetworkOption();

  @Option(
      names = "--wait",
      paramLabel = "<time>",
      converter = Waiting.Limit.class,
      description = "repeat the checks until all is good, at most this long: 30s, 5m, 1h")
  private Duration timeout = Duration.ZERO;

  @Option(
      names = "--send-xt",
      paramLabel = "<key file>",
      description = "if all is good, send an xT with this key; it needs ether on two rollups")
  private @Nullable Path xtKey;

  @Option(
      names = "--until",
      paramLabel = "<status>",
      description = "follow the xT until COMMITTED (default), INCLUDED, ... or FINALIZED")
  private Goal until = Goal.COMMITTED;

  @Option(
      names = "--xt-wait",
      paramLabel = "<time>",
      converter = Waiting.Limit.class,
      description = "follow the xT at most this long (30m)")
  private Duration xtTimeout = Duration.ofMinutes(30);

  @Option(names = "--verbose", description = "also list the checks that passed")
  private boolean verbose;

  @Mixin private MaxFeeOption maxFee = new MaxFeeOption();
  @Mixin private TokensOption tokens = new TokensOption();
  @Mixin private KafkaOption kafka = new KafkaOption();
  @Mixin private L1Option l1 = new L1Option();
  @Mixin private Output output = new Output();

  @Option(
      names = "--l2",
      paramLabel = "<url>",
      description = "a rollup's JSON-RPC; may be repeated")
  private List<URI> l2 = new ArrayList<>();

  @Option(
      names = "--postgres",
      paramLabel = "<jdbc url>",
      description = "jdbc:postgresql://host/database?user=u&password=p")
  private @Nullable String postgres;

  @Option(names = "--key", paramLabel = "<file>", description = "a signing key; may be repeated")
  private List<Path> keys = new ArrayList<>();

  /** The statuses that {@code doctor} can wait for its test xT to reach. */
  enum Goal {
    COMMITTED,
    INCLUDED,
    SETTLED,
    PUBLISHED,
    FINALIZED
  }

  /** The results of one pass over the network's health checks, and the test xT if one was sent. */
  private record Round(List<Finding> findings, Optional<XtId> xt) {

    List<Finding> bad() {
      return findings.stream().filter(finding -> !finding.good()).toList();
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var test = testXt();
    var round = awaitGoodRound(test);
    var findings = new ArrayList<>(round.findings());
    // Check the bridges' hourly token limits only once, even with --wait: they only cause warnings.
    findings.addAll(LimitChecks.of(network.service("the network").url(), tokens.only()));
    print(findings);
    if (round.xt().isEmpty()) {
      return round.bad().isEmpty() ? Exit.OK : Exit.NO;
    }
    var end =
        test.orElseThrow().follow(round.xt().get(), StatusName.valueOf(until.name()), xtTimeout);
    output.finding(end);
    return end.good() ? Exit.OK : Exit.NO;
  }

  /** Prints the failures, then the warnings, then the number of checks that passed. */
  private void print(List<Finding> findings) {
    findings.stream().filter(finding -> !finding.good()).forEach(output::finding);
    findings.stream().filter(finding -> finding.good() && !finding.isOk()).forEach(output::finding);
    var passed = findings.stream().filter(Finding::isOk).toList();
    if (verbose || output.isJson()) {
      passed.forEach(output::finding);
    } else if (!passed.isEmpty()) {
      var share = "%d of %d checks".formatted(passed.size(), findings.size());
      output.finding(Finding.good(share, "passed. Add --verbose to list them"));
    }
  }

  private Optional<TestXt> testXt() throws IOException {
    return xtKey == null
        ? Optional.empty()
        : Optional.of(
            new TestXt(network.queue(), KeyFiles.read(xtKey), maxFee.limit(), output::note));
  }

  private Round awaitGoodRound(Optional<TestXt> test) throws InterruptedException {
    var deadline = ThisMachine.now().plus(timeout);
    var lastPrinted = "";
    while (true) {
      var round = round(test);
      if (round.bad().isEmpty() || !ThisMachine.now().isBefore(deadline)) {
        return round;
      }
      var awaited =
          round.bad().stream()
              .map(finding -> finding.subject() + " " + finding.what())
              .collect(Collectors.joining("; "));
      if (!awaited.equals(lastPrinted)) {
        output.note("Waiting: " + awaited);
        lastPrinted = awaited;
      }
      Thread.sleep(BETWEEN_ROUNDS);
    }
  }

  private Round round(Optional<TestXt> test) {
    var findings = check();
    if (test.isEmpty()) {
      return new Round(findings, Optional.empty());
    }
    if (findings.stream().allMatch(Finding::good)) {
      try {
        return new Round(findings, Optional.of(test.get().submit()));
      } catch (RefusedException | UnreachableException | XtException e) {
        findings.add(Finding.bad(TestXt.SUBJECT, "cannot be sent", e));
      }
    } else {
      findings.add(Finding.bad(TestXt.SUBJECT, "is not sent", "fix the other findings first"));
    }
    return new Round(findings, Optional.empty());
  }

  private List<Finding> check() {
    var findings = new ArrayList<Finding>();
    var console = network.service("the network");
    var blockStore = network.service("block-store-service");
    var checksKafka = isGiven("--kafka", "SUPERBLOCK_KAFKA");
    try {
      var listed = console.call(SuperblockClient::network);
      findings.addAll(NetworkChecks.of(console.url(), listed));
      findings.addAll(PairChecks.of(console.url()));
      findings.addAll(Doctor.clocks(console.url(), listed, ThisMachine::now));
      findings.add(
          checksKafka
              ? LostRecords.find(kafka.broker(), blockStore)
              : LostRecords.reportedBy(blockStore));
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad("the network", "cannot be checked", e));
    }
    if (checksKafka) {
      findings.addAll(Doctor.kafka(kafka.broker()));
    }
    if (isGiven("--l1", "SUPERBLOCK_L1")) {
      findings.add(node("L1", l1.url(), Optional.empty()));
      findings.add(slots());
    }
    l2.forEach(each -> findings.add(node("L2", each, Optional.of(STANDSTILL))));
    if (postgres != null) {
      findings.add(Doctor.postgres(postgres));
    }
    keys.forEach(each -> findings.add(Doctor.key(each)));
    return findings;
  }

  private Finding slots() {
    try {
      var current = network.service("slot-service").call(client -> client.slots().current());
      return L1Slots.check(l1.node(), current.genesis(), current.slotDuration());
    } catch (RefusedException | UnreachableException | NodeException e) {
      return Finding.bad(L1Slots.SUBJECT, "cannot be compared with L1's", e);
    }
  }

  /** Returns true if the user set an option, on the command line or in the environment. */
  private boolean isGiven(String option, String variable) {
    return spec.commandLine().getParseResult().hasMatchedOption(option)
        || System.getenv(variable) != null;
  }

  private static Finding node(String name, URI at, Optional<Duration> oldest) {
    return Doctor.node(name, at, ThisMachine.now(), oldest);
  }
}
