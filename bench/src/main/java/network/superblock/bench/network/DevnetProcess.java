package network.superblock.bench.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import network.superblock.embedded.DataDirectory;
import network.superblock.protocol.ChainId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A devnet in a JVM of its own, started as {@code ./superblock devnet} starts it. */
public final class DevnetProcess implements AutoCloseable {

  // The same as in the superblock script.
  private static final List<String> FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-XX:TieredStopAtLevel=1",
          "-Xms128m",
          "-Xmx640m",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");
  private static final String SEQUENCER = "sequencer-";
  private static final long PATIENCE_SECONDS = 300;

  private final Path data;
  private final Process process;
  private final JsonNode addresses;

  private DevnetProcess(Process process, Path data, JsonNode addresses) {
    this.process = process;
    this.data = data;

    this.addresses = addresses;
  }

  /**
   * Starts it and returns when all its services are ready.
   *
   * @param options of its JVM: settings of the services, or of {@link DevnetHost}
   */
  public static DevnetProcess start(List<String> options, Consumer<String> progress)
      throws IOException {
    var data = Files.createTempDirectory("superblock-bench");
    var process = launch(data, options);
    try {
      return new DevnetProcess(process, data, awaitUp(process, progress));
    } catch (IOException | RuntimeException e) {
      end(process, data);
      throw e;
    }
  }

  private static Process launch(Path data, List<String> options) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(FLAGS);
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(DevnetHost.class.getName(), data.toString()));
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
  }

  private static JsonNode awaitUp(Process process, Consumer<String> progress) throws IOException {
    var out = new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
    for (var line = out.readLine(); line != null; line = out.readLine()) {
      if (line.startsWith(DevnetHost.UP)) {
        Thread.ofVirtual().start(() -> tellTheRest(out, progress));
        return JsonMapper.shared().readTree(line.substring(DevnetHost.UP.length()));
      }
      progress.accept(line);
    }
    throw new IOException("the devnet did not start");
  }

  /** Keeps reading, because a full pipe would block the devnet. */
  private static void tellTheRest(BufferedReader out, Consumer<String> progress) {
    try (out) {
      out.lines().forEach(progress);
    } catch (IOException | UncheckedIOException e) {
      // It was killed.
    }
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  public Path data() {
    return data;
  }

  public String kafka() {
    return addresses.get("kafka").asString();
  }

  public URI xtQueueService() {
    return requireNonNull(services().get("xt-queue-service"));
  }

  /** Every service's REST interface, by its label. */
  public Map<String, URI> services() {
    var services = new LinkedHashMap<String, URI>();
    addresses
        .get("services")
        .properties()
        .forEach(each -> services.put(each.getKey(), URI.create(each.getValue().asString())));
    return services;
  }

  public SortedMap<ChainId, URI> sequencers() {
    var sequencers = new TreeMap<ChainId, URI>();
    services()
        .forEach((label, uri) -> {
          if (label.startsWith(SEQUENCER))
            sequencers.put(new ChainId(Long.parseLong(label.substring(SEQUENCER.length()))), uri);
        });
    return sequencers;
  }

  /** The JSON-RPC of the client that builds each rollup's blocks. */
  public SortedMap<ChainId, URI> nodes() {
    var nodes = new TreeMap<ChainId, URI>();
    addresses
        .get("nodes")
        .properties()
        .forEach(each ->
            nodes.put(
                new ChainId(Long.parseLong(each.getKey())),
                URI.create(each.getValue().asString())));
    return nodes;
  }

  @Override
  public void close() {
    end(process, data);
  }

  private static void end(Process process, Path data) {
    try {
      process.getOutputStream().close();
      if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) process.destroy();
    } catch (IOException e) {
      process.destroy();
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
    }
    DataDirectory.delete(data);
  }
}
