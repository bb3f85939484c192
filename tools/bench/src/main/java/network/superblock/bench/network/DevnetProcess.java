package network.superblock.bench.network;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.ethereum.ChainId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs a devnet in a JVM of its own. */
public final class DevnetProcess implements AutoCloseable {

  // The JVM flags with which the ./superblock script starts a devnet.
  private static final List<String> FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-XX:TieredStopAtLevel=1",
          "-Xms128m",
          "-Xmx640m",
          "-XX:CompileThresholdScaling=0.25",
          "-XX:ReservedCodeCacheSize=240m",
          "-XX:G1ConcRefinementThreads=0",
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UseTransparentHugePages",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private static final String CLASS_PATH = System.getProperty("java.class.path", "");

  private static final List<String> KINDS =
      List.of(
          "console",
          "slot-service",
          "xt-queue-service",
          "block-store-service",
          "superblock-service",
          "p2p-gateway",
          "relayer-service",
          "sequencer-service",
          "verifier",
          "op-node",
          "op-batcher",
          "geth",
          "anvil",
          "postgres");

  private final DataDirectory.LockedDirectory data = DataDirectory.temporary().lock("devnet");
  private final ForkedJvm jvm;
  private final JsonNode endpoints;

  /** Starts a devnet with the service jars of the checkout that contains {@code directory}. */
  private DevnetProcess(
      Path directory, String classPath, List<String> options, Map<String, String> environment)
      throws IOException {
    var flags = Stream.concat(FLAGS.stream(), options.stream()).toList();
    this.jvm =
        ForkedJvm.startIn(
            directory, classPath, flags, environment, DevnetHost.class, data.root().toString());
    try {
      this.endpoints = JsonMapper.shared().readTree(jvm.awaitReady());
    } catch (IOException e) {
      throw new IOException("the devnet did not start, see " + data.resolve("logs"), e);
    }
  }

  /**
   * Starts a devnet with the Helm chart's JVM options and waits until all services are ready.
   *
   * @param options JVM flags with settings of the services or of {@link DevnetHost}
   */
  public static DevnetProcess start(List<String> options, Consumer<String> progress)
      throws IOException {
    progress.accept("  starting a devnet " + String.join(" ", options));
    return new DevnetProcess(Path.of("."), CLASS_PATH, options, ChartJvm.ENVIRONMENT);
  }

  /** Starts the devnet as {@code ./superblock devnet} does: one JVM, fast-startup flags. */
  public static DevnetProcess startQuickly(Consumer<String> progress) throws IOException {
    progress.accept("  starting a devnet as a user does");
    return new DevnetProcess(Path.of("."), CLASS_PATH, List.of(), Map.of());
  }

  /** Starts the devnet of another checkout, which must have been built. */
  public static DevnetProcess startFrom(
      Path checkout, List<String> options, Consumer<String> progress) throws IOException {
    progress.accept("  starting the devnet of " + checkout);
    var devnet = checkout.toAbsolutePath().resolve("tools/devnet/target/devnet.jar");
    if (!Files.exists(devnet)) {
      throw new IOException("run './mvnw package -Dquick' in " + checkout + " first");
    }
    // All classes but the host come from the other build.
    var host = DevnetHost.class.getProtectionDomain().getCodeSource().getLocation();
    var classPath = devnet + File.pathSeparator + Path.of(URI.create(host.toString()));
    var environment = new HashMap<>(ChartJvm.ENVIRONMENT);
    // In a shared folder, each build would replace the programs that the other has pinned.
    environment.put("OP_STACK", checkout.toAbsolutePath().resolve("op-stack").toString());
    // .ci/build-released puts a release's own geth there.
    var geth = checkout.toAbsolutePath().resolve("geth");
    if (Files.exists(geth)) {
      environment.put("GETH", geth.toString());
    }
    return new DevnetProcess(checkout, classPath, options, environment);
  }

  private ProcessHandle handle() {
    return jvm.handle();
  }

  private ProcessHandle postgres() {
    return EmbeddedPostgres.processIn(data.resolve("postgres")).orElseThrow().handle();
  }

  /** Returns the processor time so far, in milliseconds, summed for each kind of process. */
  public SortedMap<String, Long> processorMillis() {

    var used = new TreeMap<String, Long>();
    Stream.of(handle(), postgres())
        .flatMap(parent -> Stream.concat(Stream.of(parent), parent.descendants()))
        .distinct()
        .forEach(process ->
            used.merge(
                kindOf(process),
                process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis(),
                Long::sum));
    return used;
  }

  /** Formats the CPU time per xT since {@code before}, for each kind of process. */
  public String describeProcessorMillis(Map<String, Long> before, int xts) {
    var costs = new StringJoiner(", ");
    processorMillis()
        .forEach((name, millis) ->
            costs.add(
                "%s %.1f"
                    .formatted(name, (millis - before.getOrDefault(name, 0L)) / (double) xts)));
    return costs.toString();
  }

  private String kindOf(ProcessHandle process) {
    if (process.equals(handle())) {
      return "kafka";
    }
    var line = process.info().commandLine().orElse("");
    return KINDS.stream().filter(line::contains).findFirst().orElse("other");
  }

  /** Stops and starts a service such as {@code xt-queue-service}, and returns its startup time. */
  public Duration restart(String service) throws IOException {
    jvm.send(service);
    return Duration.parse(jvm.awaitReady());
  }

  /** Returns the JDBC URL of the services' database, including the user. */
  public String postgresUrl() {
    return endpoints.get("postgres").asString();
  }

  public String kafka() {
    return endpoints.get("kafka").asString();
  }

  /** Returns the console's URL, which serves all of the network's APIs. */
  public URI console() {
    return URI.create(endpoints.get("console").asString());
  }

  public URI xtQueueService() {
    return URI.create(endpoints.get("xtQueueService").asString());
  }

  /** Returns the direct URL of each service that processes xTs, by short name. */
  SortedMap<String, URI> services() {
    var services = new TreeMap<String, URI>();
    for (var name : List.of("slot", "xtQueue", "blockStore", "superblock", "relayer")) {
      services.put(name, URI.create(endpoints.required(name + "Service").asString()));
    }
    services.put("console", console());
    sequencers().forEach((chain, url) -> services.put("sequencer-" + chain, url));
    return services;
  }

  public SortedMap<ChainId, URI> sequencers() {
    return byChain("sequencers");
  }

  /** Returns the JSON-RPC URL of each rollup's block-building execution client. */
  public SortedMap<ChainId, URI> nodes() {
    return byChain("nodes");
  }

  private SortedMap<ChainId, URI> byChain(String name) {
    var addresses = new TreeMap<ChainId, URI>();
    for (var entry : endpoints.get(name).properties()) {
      addresses.put(
          new ChainId(Long.parseLong(entry.getKey())), URI.create(entry.getValue().asString()));
    }
    return addresses;
  }

  @Override
  public void close() {
    jvm.stop(Duration.ofMinutes(5));
    data.close();
  }
}
