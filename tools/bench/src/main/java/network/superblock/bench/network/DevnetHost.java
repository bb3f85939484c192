package network.superblock.bench.network;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.network.RollupClient;
import network.superblock.embedded.ForkedJvm;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs a benchmark's devnet in a child JVM. System properties choose its options. It also runs the
 * devnet of another build, so it may use only methods that the last release has.
 */
public final class DevnetHost {
  /** The system property that selects the rollups' execution client. */
  public static final String CLIENT = "superblock.devnet.client";

  /** The system property for the number of rollups. */
  public static final String CHAINS = "superblock.devnet.chains";

  /** The system property for the one-way latency between Kafka and each rollup. */
  public static final String DISTANCE = "superblock.devnet.distance";

  /** The system property that selects whether services share a JVM or each get a process. */
  public static final String HOSTING = "superblock.devnet.hosting";

  /** The system property that, if true, keeps every service from using the optimizing compiler. */
  public static final String WITHOUT_C2 = "superblock.devnet.without-c2";

  /** The block time of standalone rollups. It does not apply to the OP Stack. */
  static final Duration BLOCK_TIME = Duration.ofSeconds(1);

  private DevnetHost() {}

  /** Returns the JVM options that select {@code client} and one process per service. */
  public static List<String> inProcesses(RollupClient client) {
    return List.of(
        "-D" + CLIENT + "=" + client.name(),
        "-D" + HOSTING + "=" + Hosting.PROCESSES.name(),
        "-D" + WITHOUT_C2 + "=" + Boolean.getBoolean(WITHOUT_C2));
  }

  /**
   * Runs a devnet in the given directory until standard input is closed. Each line of input names a
   * service to restart.
   */
  public static void main(String[] args) throws IOException {
    var data = Path.of(args[0]);
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    if (!Boolean.getBoolean(WITHOUT_C2)) {
      System.setProperty("java.home", ChartJvm.createHome(data.resolve("jvm")).toString());
    }
    var options =
        DevnetOptions.keptIn(data)
            .on(ListenAddress.FREE)
            .slot(Duration.ofSeconds(12))
            .client(RollupClient.valueOf(System.getProperty(CLIENT, "ANVIL")))
            .chains(Integer.parseInt(System.getProperty(CHAINS, "2")))
            .blockTime(BLOCK_TIME)
            .distance(Duration.parse(System.getProperty(DISTANCE, "PT0S")))
            .in(Hosting.valueOf(System.getProperty(HOSTING, "ONE_JVM")));
    try (var devnet = Devnet.start(options, line -> System.err.println("  " + line))) {
      var database = devnet.infrastructure().stores().database();
      ObjectNode endpoints = JsonMapper.shared().valueToTree(devnet.endpoints());
      endpoints.put("postgres", database.jdbcUrl() + "?user=" + database.user());
      ForkedJvm.reportReady(endpoints.toString());
      for (var service = IO.readln(); service != null; service = IO.readln()) {
        devnet.stop(service);
        var began = System.nanoTime();
        devnet.restart(service);
        ForkedJvm.reportReady(Duration.ofNanos(System.nanoTime() - began).toString());
      }
    }
    System.exit(0);
  }
}
