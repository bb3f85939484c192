package network.superblock.bench.network;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.DevnetOptions.Listening;
import network.superblock.devnet.network.RollupClient;
import tools.jackson.databind.json.JsonMapper;

/** Runs a devnet until its input ends; tells on its output, in one line, where it listens. */
public final class DevnetHost {

  /** Begins the line with the addresses. */
  static final String UP = "up ";

  /** A slot's length, of those that are not the default. */
  public static final String SLOT = "superblock.devnet.slot";

  /** What the rollups run on, one of {@link RollupClient}'s names, unless it is anvil. */
  public static final String CLIENT = "superblock.devnet.client";

  /** How long data takes between Kafka and each rollup, one way. */
  public static final String DISTANCE = "superblock.devnet.distance";

  /** How the services run, one of {@link Hosting}'s names, unless they share the host's JVM. */
  public static final String HOSTING = "superblock.devnet.hosting";

  private DevnetHost() {}

  /**
   * Runs it.
   *
   * @param args the directory for its data
   */
  public static void main(String[] args) throws IOException {
    var data = Path.of(args[0]);
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    try (var devnet = Devnet.start(options(data), line -> System.out.println("  " + line))) {
      var json = JsonMapper.shared().createObjectNode();
      json.put("kafka", devnet.endpoints().kafka());

      var services = json.putObject("services");
      services(devnet).forEach((label, uri) -> services.put(label, uri.toString()));
      var nodes = json.putObject("nodes");
      devnet
          .endpoints()
          .nodes()
          .forEach((chain, uri) -> nodes.put(chain.toString(), uri.toString()));
      System.out.println(UP + json);
      // Nothing is ever sent.
      var _ = System.in.read();
    }
  }

  private static DevnetOptions options(Path data) {
    var options = DevnetOptions.keptIn(data).on(Listening.FREE);
    var slot = System.getProperty(SLOT);
    if (slot != null) options = options.slot(Duration.parse(slot));
    var client = System.getProperty(CLIENT);
    if (client != null) options = options.client(RollupClient.valueOf(client));
    var distance = System.getProperty(DISTANCE);
    if (distance != null) options = options.distance(Duration.parse(distance));
    var hosting = System.getProperty(HOSTING);
    return hosting == null ? options : options.in(Hosting.valueOf(hosting));
  }

  /** Where each listens, by its label. */
  private static Map<String, URI> services(Devnet devnet) {
    var at = devnet.endpoints();
    var services = new LinkedHashMap<String, URI>();
    services.put("slot-service", at.slotService());
    services.put("xt-queue-service", at.xtQueueService());
    services.put("block-store-service", at.blockStoreService());
    services.put("superblock-service", at.superblockService());
    at.sequencers().forEach((chain, uri) -> services.put("sequencer-" + chain, uri));
    at.gateways().forEach((chain, uri) -> services.put("p2p-gateway-" + chain, uri));

    return services;
  }
}
