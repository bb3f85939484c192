package network.superblock.service.kafka;

import static network.superblock.testkit.TestNetwork.TIMEOUT;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.testkit.TestNetwork;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** A queue that writes and a slot service that reads. Each test finds their topics empty. */
abstract class TopicReading {

  static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a");
  static final Sender SLOTS = new Sender.Publisher(Role.SLOT_SERVICE, "reads");

  static TestNetwork network;

  final ClientFactory factory = newFactory();
  final TopicClients queue = factory.join(QUEUE);
  final TopicClients slots = factory.join(SLOTS);

  @BeforeAll
  static void start() {
    network = TestNetwork.start();
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @AfterEach
  void forgetRecords() throws Exception {
    factory.close();
    network.raw().truncate(Topic.XT.topicName());
    network.raw().truncate(Topic.XT.deadLetterTopicName());
  }

  /** JUnit makes an instance for each test, after it has started the network. */
  private static ClientFactory newFactory() {
    return new ClientFactory(network);
  }

  TopicReader read(Set<Topic> topics, ReadFrom from, Receiver receiver) {
    return closing(slots.read("test", topics, from, receiver));
  }

  <T extends AutoCloseable> T closing(T resource) {
    return factory.closing(resource);
  }

  static void awaitCaughtUp(TopicReader reader) throws Exception {
    reader.caughtUp().toCompletableFuture().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  static ConditionFactory await() {
    return Awaitility.await().atMost(TIMEOUT);
  }
}
