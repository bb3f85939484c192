package network.superblock.testkit;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import org.apache.kafka.clients.admin.NewTopic;

/** Runs one Kafka broker for all tests of this JVM. */
public final class SharedKafka {
  private static final EmbeddedKafka BROKER = EmbeddedKafka.start(KafkaOptions.temporary());
  private static final AtomicInteger USERS = new AtomicInteger();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(BROKER::close));
  }

  private final String prefix;

  private SharedKafka(String prefix) {
    this.prefix = prefix;
  }

  /** Gives a test its own topic names. Each call gives new ones. */
  public static SharedKafka topicsOf(Class<?> test) {
    return new SharedKafka(test.getSimpleName() + "-" + USERS.incrementAndGet() + ".");
  }

  public String bootstrapServers() {
    return BROKER.bootstrapServers();
  }

  /** Creates a topic and returns its full name. */
  public String create(String name, int partitions) {
    BROKER.createTopics(List.of(new NewTopic(prefix + name, partitions, (short) 1)));
    return prefix + name;
  }
}
