package network.superblock.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.embedded.Port;
import network.superblock.embedded.ProcessWatchdog;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.protocol.SlotSchedule;
import network.superblock.service.clock.WallClock;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.settings.SettingsAutoConfiguration;
import network.superblock.service.tracing.TracingAutoConfiguration;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.FileSystemUtils;

final class TestNetwork implements AutoCloseable {

  static final Address SLASHER = Address.fromHex("5a".repeat(20));

  static final Sender PUBLISHER = new Sender.Publisher(Role.SLOT_SERVICE, "one");
  static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "store");

  private static Optional<TestNetwork> shared = Optional.empty();

  private final Path log;
  private final Instant genesis = new WallClock().instant().minusSeconds(60);
  private final Map<Sender, ConfigurableApplicationContext> participants = new HashMap<>();
  private EmbeddedKafka broker;
  private Optional<ScriptedPublisher> publisher = Optional.empty();

  private TestNetwork(Path log) {
    this.log = log;
    this.broker = EmbeddedKafka.start(KafkaOptions.keptIn(log));
  }

  /** The network of this JVM's tests; each has its own rollups and takes the next slots. */
  static synchronized TestNetwork shared() {
    if (shared.isEmpty()) {
      try {
        var network = new TestNetwork(Files.createTempDirectory("sequencer-test-"));
        Runtime.getRuntime().addShutdownHook(new Thread(network::close, "test-network-close"));
        shared = Optional.of(network);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return shared.get();
  }

  String bootstrapServers() {
    return broker.bootstrapServers();
  }

  void stopKafka() {
    broker.close();
  }

  /** It comes back where it was, with all that it had. */
  void startKafka() {
    broker = EmbeddedKafka.start(KafkaOptions.keptIn(log).on(broker.port()));
  }

  synchronized ScriptedPublisher publisher() {
    if (publisher.isEmpty()) {
      publisher = Optional.of(new ScriptedPublisher(this));
    }
    return publisher.get();
  }

  /** Starts a rollup's sequencer. */
  RunningSequencer sequencer(TestRollup rollup) {
    return sequencer(rollup, Map.of());
  }

  RunningSequencer sequencer(TestRollup rollup, Map<String, ?> different) {
    var settings = settingsOf(rollup);
    settings.putAll(different);
    var context = ServiceApplication.start(Sequencer.class, "sequencer-service", settings);
    var port = context.getEnvironment().getRequiredProperty("local.server.port");
    return new RunningSequencer(URI.create("http://127.0.0.1:" + port), context::close);
  }

  /** Starts a rollup's sequencer in a process of its own; to close it is to kill it. */
  RunningSequencer sequencerToKill(TestRollup rollup) {
    var settings = settingsOf(rollup);
    var port = Port.findFree();
    settings.put("server.port", port.number());
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command =
        new ArrayList<>(
            List.of(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path", ""),
                Sequencer.class.getName()));
    settings.forEach((name, value) -> command.add("--" + name + "=" + value));
    try {
      // Maven talks to this JVM through its standard streams, so no other process may share them.
      var output = Path.of("target", "sequencer-" + rollup.chain() + ".log").toFile();
      var process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(output))
              .start();
      var _ = process.onExit().thenRun(ProcessWatchdog.on(process.toHandle(), "KILL")::close);
      await()
          .atMost(Duration.ofMinutes(2))
          .failFast("the process has ended", () -> !process.isAlive())
          .until(() -> !port.isFree());
      return new RunningSequencer(port.http(), () -> kill(process));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void kill(Process process) {
    try {
      process.destroyForcibly().waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The topics as {@code sender} writes and reads them. */
  TopicClients topicsOf(Sender sender) {
    return participant(sender).getBean(TopicClients.class);
  }

  SlotSchedule schedule() {
    return participant(STORE).getBean(SlotSchedule.class);
  }

  private synchronized ConfigurableApplicationContext participant(Sender sender) {
    return participants.computeIfAbsent(
        sender,
        _ -> {
          var settings = new HashMap<String, Object>(settings(sender));
          settings.put("spring.main.web-application-type", "none");
          return ServiceApplication.start(Participant.class, "participant", settings);
        });
  }

  @Override
  public void close() {
    publisher.ifPresent(ScriptedPublisher::close);
    participants.values().forEach(ConfigurableApplicationContext::close);
    broker.close();
    try {
      FileSystemUtils.deleteRecursively(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Map<String, Object> settingsOf(TestRollup rollup) {
    var settings = settings(new Sender.Sequencer(rollup.chain()));
    settings.putAll(rollup.settings());
    // No service listens there. The devnet's tests cover the calls that need the publisher.
    settings.put("superblock.sequencer.publisher", "http://127.0.0.1:1");
    settings.put("superblock.sequencer.preconfirmation.slasher", SLASHER);
    return settings;
  }

  private Map<String, Object> settings(Sender sender) {
    var settings = new HashMap<String, Object>();
    settings.put("server.port", 0);
    settings.put("superblock.security.profile", "devnet");
    settings.put("superblock.security.limit.per-address", 1_000_000);
    settings.put("spring.kafka.bootstrap-servers", bootstrapServers());
    settings.put("superblock.network.id", "test");
    settings.put("superblock.network.genesis", genesis);
    settings.put("superblock.network.genesis-hash", "0x" + "ab".repeat(32));
    settings.put("superblock.identity.sender", sender.id());
    settings.put("superblock.identity.key", keyOf(sender).exportHex());
    return settings;
  }

  /** By whose key a rollup's sequencer signs. */
  static Address signerOf(ChainId chain) {
    return keyOf(new Sender.Sequencer(chain)).address();
  }

  static SigningKey keyOf(Sender sender) {
    return SigningKey.fromHex(Hash32.of(Keccak256.hash(sender.id().getBytes(UTF_8))).toString());
  }

  @Configuration(proxyBeanMethods = false)
  @Import({SequencerServiceApplication.class, Registry.class})
  static class Sequencer {

    public static void main(String[] args) {
      ServiceApplication.run(Sequencer.class, SequencerServiceApplication.NAME, args);
    }
  }

  /** Has only what reads and writes the topics, because a whole service starts slowly. */
  @ImportAutoConfiguration({
    KafkaAutoConfiguration.class,
    SettingsAutoConfiguration.class,
    TracingAutoConfiguration.class
  })
  @Import({Registry.class, WallClock.class, SimpleMeterRegistry.class})
  static class Participant {

    @Bean
    ServiceStop serviceStop() {
      return (what, failure) -> LoggerFactory.getLogger(Participant.class).error(what, failure);
    }
  }

  /** What L1 would say; the runtime's own tests read it from a real node. */
  @Configuration(proxyBeanMethods = false)
  @Import(network.superblock.service.kafka.TopicsAutoConfiguration.class)
  static class Registry {

    @Bean
    KeyRing keyRing() {
      return new KeyRing() {
        @Override
        public SenderKeys since(long l1Block) {
          return sender -> Set.of(keyOf(sender).address());
        }

        @Override
        public void refresh() {}
      };
    }
  }
}
