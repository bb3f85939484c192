package network.superblock.cli.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.api.network.NetworkReport;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.kafka.Broker;
import network.superblock.cli.kafka.Replication;
import network.superblock.cli.kafka.TopicSettings;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.jsonrpc.JsonRpcClient;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.KeyFile;
import network.superblock.service.settings.PostgresUrl;

/** Runs the {@code doctor} command's health checks, and suggests a fix for each failure. */
final class Doctor {

  private static final Duration MAX_CLOCK_SKEW = Duration.ofMillis(500);

  /** How far a block's timestamp may be ahead of this machine's clock. */
  private static final Duration MAX_BLOCK_SKEW = Duration.ofSeconds(3);

  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);

  private Doctor() {}

  /** Checks that the brokers respond, and that each topic exists and is set up right. */
  static List<Finding> kafka(Broker broker) {
    var subject = "kafka " + broker.bootstrapServers();
    try {
      var topics = broker.topics();
      var findings = new ArrayList<Finding>();
      findings.add(Finding.good(subject, "responds, has %d topics".formatted(topics.size())));
      var names =
          Stream.of(Topic.values())
              .flatMap(it -> Stream.of(it.topicName(), it.deadLetterTopicName()));
      for (var name : names.toList()) {
        if (!topics.containsKey(name)) {
          findings.add(
              Finding.bad(
                  name,
                  "is missing",
                  "check --kafka and the login's ACLs. On a new network, run superblock topics."
                      + " If the topic was lost, read docs/operators/backup.md before you create it"));
        }
      }
      findings.add(Replication.check(broker, topics.values()));
      findings.addAll(TopicSettings.check(broker, topics.keySet()));
      return List.copyOf(findings);
    } catch (UnreachableException e) {
      return List.of(Finding.bad(subject, "does not respond", e));
    }
  }

  /** Compares each service's clock and this machine's with the median of them all. */
  static List<Finding> clocks(URI url, NetworkReport network, InstantSource clock) {
    var offsets = new TreeMap<>(Map.of("this machine", 0L));
    var findings = new ArrayList<Finding>();
    for (var service : network.services()) {
      var name = service.name();
      try {
        offsets.put(name, millisAhead(new NamedService(name, url), clock));
      } catch (RefusedException | UnreachableException e) {
        findings.add(Finding.bad("clock of " + name, "cannot be read", e));
      }
    }
    var median = offsets.values().stream().sorted().toList().get(offsets.size() / 2);
    offsets.forEach((name, offset) -> {
      var off = Math.abs(offset - median);
      var what = "is %d ms %s the others".formatted(off, offset > median ? "ahead of" : "behind");
      if (off > MAX_CLOCK_SKEW.toMillis()) {
        findings.add(Finding.bad("clock of " + name, what, "synchronise it with NTP"));
      }
    });
    return findings.isEmpty() ? List.of(Finding.good("clocks", "agree")) : findings;
  }

  /**
   * Measures how far a service's clock is ahead of ours, in milliseconds. The result is zero if the
   * service's time lies between our request and its response.
   */
  private static long millisAhead(NamedService service, InstantSource clock) {
    var before = clock.millis();
    var gauge = service.callActuator(it -> it.metric("superblock.clock"));
    var there = Math.round(1_000 * gauge.value());
    return there - Math.max(before, Math.min(there, clock.millis()));
  }

  /**
   * Checks that an Ethereum node responds, and the age of its latest block by the local clock.
   *
   * @param oldest the block age above which the chain counts as stalled; empty for no limit
   */
  static Finding node(String name, URI node, Instant now, Optional<Duration> oldest) {
    var subject = name + " " + node;

    try {
      var block =
          JsonRpcClient.of(node, NODE_TIMEOUT).call("eth_getBlockByNumber", "latest", false);
      if (!block.isObject()) {
        return Finding.bad(subject, "has no latest block", "check the JSON-RPC address");
      }
      var time = Instant.ofEpochSecond(Quantity.readLong(block.path("timestamp").asString("")));
      var ahead = Duration.between(now, time);
      if (oldest.filter(age -> ahead.negated().compareTo(age) > 0).isPresent()) {
        return Finding.bad(
            subject,
            "has made no block for %d s".formatted(ahead.negated().toSeconds()),
            "look at the rollup's sequencer and its execution client");
      }
      return ahead.compareTo(MAX_BLOCK_SKEW) > 0
          ? Finding.bad(
              subject,
              "is %d s ahead of this machine".formatted(ahead.toSeconds()),
              "synchronise the clocks: every service of a network must agree on the time")
          : Finding.good(
              subject,
              "block %d, %d s old"
                  .formatted(
                      Quantity.readLong(block.path("number").asString("")),
                      Math.max(0, ahead.negated().toSeconds())));
    } catch (JsonRpcException _) {
      return Finding.bad(subject, "has no latest block", "check the JSON-RPC address");
    } catch (UncheckedIOException | MalformedResponseException _) {
      return Finding.bad(
          subject, "does not respond", "start the node, or correct its address (--l1, --l2)");
    }
  }

  /** Checks that a database responds. The JDBC URL contains the user and the password. */
  static Finding postgres(String text) {
    PostgresUrl url;
    try {
      url = PostgresUrl.parse("--postgres", text);
    } catch (IllegalArgumentException e) {
      return Finding.bad("postgres", "has a malformed URL", String.valueOf(e.getMessage()));
    }
    var subject = "postgres";
    try (var connection =
        DriverManager.getConnection(
            url.jdbc(), url.user().orElse(null), url.password().orElse(null))) {
      var version = connection.getMetaData().getDatabaseProductVersion();
      return Finding.good(subject, "responds, version " + version);
    } catch (SQLException e) {
      var reason = String.valueOf(e.getMessage());
      return Finding.bad(subject, reason, "check host, port, user, password and database");
    }
  }

  /** Checks that a file holds a signing key, and that only its owner has access. */
  static Finding key(Path file) {
    try {
      var address = KeyFile.read(file).address();
      var open =
          Files.getPosixFilePermissions(file).stream()
              .anyMatch(permission -> !permission.name().startsWith("OWNER"));
      return open
          ? Finding.bad(file.toString(), "is not private", "chmod 600 " + file)
          : Finding.good(file.toString(), "is the key of " + address);
    } catch (IOException | IllegalArgumentException e) {
      return Finding.bad(file.toString(), "is not a signing key", String.valueOf(e.getMessage()));
    }
  }
}
