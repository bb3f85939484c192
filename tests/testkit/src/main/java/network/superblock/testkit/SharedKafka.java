package network.superblock.testkit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.Awaitility;

/** Runs one Kafka broker for all tests of this JVM: embedded, or in a container. */
public final class SharedKafka {
  private static final String SERVERS =
      Containers.ENABLED ? Containers.startKafka() : startEmbedded();
  private static final AtomicInteger USERS = new AtomicInteger();

  private final String prefix;

  private SharedKafka(String prefix) {
    this.prefix = prefix;
  }

  /** Gives a test access to the shared Kafka broker, isolated by a unique topic prefix. */
  public static SharedKafka topicsOf(Class<?> test) {
    return new SharedKafka(test.getSimpleName() + "-" + USERS.incrementAndGet() + ".");
  }

  static String servers() {
    return SERVERS;
  }

  /** Deletes all topics, and with them the offsets that services have committed. */
  static void clear() {
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers()))) {
      admin.deleteTopics(admin.listTopics().names().get()).all().get();
      // Wait until the topics are really gone: Kafka confirms a deletion before the broker applies
      // it.
      Awaitility.await("no topics and no committed offsets")
          .atMost(TestNetwork.TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(20))
          .dontCatchUncaughtExceptions()
          .until(() -> admin.listTopics().names().get().isEmpty() && !hasOffsets(admin));
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException("cannot clear the shared broker", e);
    }
  }

  private static boolean hasOffsets(Admin admin) throws InterruptedException, ExecutionException {
    for (GroupListing group : admin.listGroups().all().get()) {
      var offsets = admin.listConsumerGroupOffsets(group.groupId());
      if (!offsets.partitionsToOffsetAndMetadata().get().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  public String bootstrapServers() {
    return SERVERS;
  }

  /** Creates a topic and returns its full name. */
  public String create(String name, int partitions) {
    try (var admin = Admin.create(Map.of("bootstrap.servers", SERVERS))) {
      var created = admin.createTopics(List.of(new NewTopic(prefix + name, partitions, (short) 1)));
      created.all().toCompletionStage().toCompletableFuture().join();
    }
    return prefix + name;
  }

  private static String startEmbedded() {
    var broker = EmbeddedKafka.start(KafkaOptions.temporary());
    Runtime.getRuntime().addShutdownHook(new Thread(broker::close));
    return broker.bootstrapServers();
  }
}
