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

/** Runs the devnet of a {@link DevnetProcess}. System properties choose its options. */
public final class DevnetHost {
  /** Sets the length of a slot, such as {@code PT6S}. */
  public static final String SLOT = "superblock.devnet.slot";

  /** Names a {@link RollupClient}. */
  public static final String CLIENT = "superblock.devnet.client";

  /** Sets the block time of rollups on our own clock. */
  public static final String BLOCK_TIME = "superblock.devnet.block-time";

  /** Sets how long data takes between Kafka and each rollup, one way. */
  public static final String DISTANCE = "superblock.devnet.distance";

  /** Names a {@link Hosting}. */
  public static final String HOSTING = "superblock.devnet.hosting";

  private DevnetHost() {}

  /** Returns the options for rollups on this client, and a process for each service. */
  public static List<String> inProcesses(RollupClient client) {
    return List.of(
        "-D" + CLIENT + "=" + client.name(), "-D" + HOSTING + "=" + Hosting.PROCESSES.name());
  }

  /** Runs in the given directory until the standard input ends. */
  public static void main(String[] args) throws IOException {
    var data = Path.of(args[0]);
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    var options =
        DevnetOptions.keptIn(data)
            .on(ListenAddress.FREE)
            .slot(Duration.parse(System.getProperty(SLOT, "PT12S")))
            .client(RollupClient.valueOf(System.getProperty(CLIENT, "ANVIL")))
            .blockTime(Duration.parse(System.getProperty(BLOCK_TIME, "PT1S")))
            .distance(Duration.parse(System.getProperty(DISTANCE, "PT0S")))
            .in(Hosting.valueOf(System.getProperty(HOSTING, "ONE_JVM")));
    try (var devnet = Devnet.start(options, line -> System.err.println("  " + line))) {
      ForkedJvm.reportReady(describe(devnet).toString());
      var _ = System.in.read();
    }
    System.exit(0);
  }

  private static ObjectNode describe(Devnet devnet) {
    ObjectNode json = JsonMapper.shared().valueToTree(devnet.endpoints());
    var first = devnet.chains().rollups().getFirst().rollup();
    devnet
        .chains()
        .opChain(first)
        .ifPresent(chain ->
            json.putObject("firstEngine")
                .put("client", chain.client().engine().toString())
                .put("proxy", devnet.plan().proxy(first).http().toString())
                .put("jwtSecret", chain.client().jwtSecret().toString()));
    return json;
  }
}
