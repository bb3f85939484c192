package network.superblock.embedded.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletionStage;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;

/**
 * A real Kafka broker and KRaft controller in this JVM, listening only on loopback. Topics are not
 * auto-created. Accepts records of up to 17 MiB if the topic allows them.
 */
public final class EmbeddedKafka implements AutoCloseable {

  /** The setting for the cluster id, which all brokers of a cluster must share. */
  static final String CLUSTER_ID = "cluster.id";

  private final Port port;
  private final KafkaRaftServer server;
  private final ProcessExit exit;
  private final DataDirectory.LockedDirectory directory;

  private EmbeddedKafka(
      KafkaOptions options, DataDirectory.LockedDirectory directory, Port port, Port controller) {
    this.port = port;
    this.directory = directory;
    this.exit = ProcessExit.watch();
    try {
      var settings = settings(directory.resolve("log"), port, controller);
      settings.putAll(options.settings());
      format(directory, settings, options.formatArguments());
      this.server = new KafkaRaftServer(new KafkaConfig(settings, false), Time.SYSTEM);
      startUp(server);
    } catch (IOException | RuntimeException e) {
      exit.close();
      throw new StartFailedException("Kafka did not start in " + directory.root(), e);
    }
  }

  /**
   * Starts a broker and waits until it serves clients. That takes about 3 s for a JVM's first
   * broker, 0.5 s for later ones, and 4 s after a hard kill.
   *
   * @throws StartFailedException if the port or the directory is in use, or the broker fails
   */
  public static EmbeddedKafka start(KafkaOptions options) {
    var directory = options.data().lock("Kafka broker");
    return directory.startOn(
        options.port(),
        port ->
            Port.FREE.startOn(
                controller -> new EmbeddedKafka(options, directory, port, controller)));
  }

  private static Properties settings(Path log, Port port, Port controller) throws IOException {
    var settings = new Properties();
    try (var defaults = EmbeddedKafka.class.getResourceAsStream("server.properties")) {
      settings.load(defaults);
    }
    var listener = "PLAINTEXT://" + port.address();
    settings.setProperty("listeners", listener + ",CONTROLLER://" + controller.address());
    settings.setProperty("advertised.listeners", listener);
    settings.setProperty("controller.quorum.voters", "1@" + controller.address());
    settings.setProperty("log.dirs", log.toString());
    return settings;
  }

  private static void format(
      DataDirectory.LockedDirectory directory, Properties settings, List<String> more)
      throws IOException {
    var file = directory.resolve("server.properties");
    try (var out = Files.newBufferedWriter(file)) {
      settings.store(out, "Each start overwrites this file.");
    }
    if (Files.exists(directory.resolve("log/meta.properties"))) {
      return;
    }
    var arguments = new ArrayList<>(more);
    var cluster = settings.getProperty(CLUSTER_ID, Uuid.randomUuid().toString());
    arguments.addAll(0, List.of("format", "--config=" + file, "--cluster-id=" + cluster));
    var output = new ByteArrayOutputStream();
    var printer = new PrintStream(output, true, UTF_8);
    if (StorageTool.execute(arguments.toArray(String[]::new), printer) != 0) {
      throw new IOException("Kafka cannot format its log: " + output.toString(UTF_8));
    }
  }

  private static void startUp(KafkaRaftServer server) {
    try {
      server.startup();
    } catch (RuntimeException e) {
      server.shutdown();
      throw e;
    }
  }

  public String bootstrapServers() {
    return port.address();
  }

  public Port port() {
    return port;
  }

  public void createTopics(Collection<NewTopic> topics) {
    try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
      admin.createTopics(topics).all().toCompletionStage().toCompletableFuture().join();
    }
  }

  /**
   * Returns a future that completes with the reason only if Kafka has a fatal error, such as a full
   * disk. The broker is then unusable, but the JVM keeps running.
   */
  public CompletionStage<String> failed() {
    return exit.exitRequested();
  }

  /** Stops the broker and keeps a persistent data directory. Idempotent. */
  @Override
  public synchronized void close() {
    if (!directory.lock().isOpen()) {
      return;
    }
    exit.close();
    server.shutdown();
    server.awaitShutdown();
    directory.close();
  }
}
