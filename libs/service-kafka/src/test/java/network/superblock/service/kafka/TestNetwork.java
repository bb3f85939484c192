package network.superblock.service.kafka;

import static java.util.stream.Collectors.toSet;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.Signer;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.NetworkId;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.service.clock.WallClock;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.tracing.XtTracer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RetriableException;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.util.unit.DataSize;

/** A broker with the network's topics, and senders whose keys are registered. */
final class TestNetwork implements AutoCloseable {

  static final NetworkId NETWORK = new NetworkId("test");
  static final ChainId A = new ChainId(77777);
  static final ChainId B = new ChainId(88888);

  final Keys keys = new Keys();
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final InstantSource clock = new WallClock();
  CompletableFuture<Throwable> stopped = new CompletableFuture<>();
  private static Optional<EmbeddedKafka> shared = Optional.empty();

  private final EmbeddedKafka broker;
  private final boolean owned;
  private final List<AutoCloseable> open = new ArrayList<>();

  /** On the broker that the test classes share. */
  TestNetwork() {
    this(shared(), false);
  }

  /** On a broker of its own, which the test may stop. */
  TestNetwork(KafkaOptions options) {
    this(EmbeddedKafka.start(options), true);
  }

  private TestNetwork(EmbeddedKafka broker, boolean owned) {
    this.broker = broker;
    this.owned = owned;
    var _ =
        ask(topics -> {
          topics.open();
          return true;
        });
  }

  /** Keys by sender; each holds from one L1 block until another. */
  static final class Keys implements KeyRing {

    private record Held(Address key, long from, long until) {}

    private final Map<Sender, List<Held>> held = new ConcurrentHashMap<>();
    final AtomicInteger refreshed = new AtomicInteger();
    volatile boolean l1IsAway;

    void register(Sender sender, SigningKey key, long from, long until) {
      held.computeIfAbsent(sender, _ -> new ArrayList<>())
          .add(new Held(key.address(), from, until));
    }

    @Override
    public SenderKeys since(long l1Block) {
      var from = Math.min(l1Block, 1000);
      return sender ->
          held.getOrDefault(sender, List.of()).stream()
              .filter(key -> key.until() > from)
              .map(Held::key)
              .collect(toSet());
    }

    @Override
    public void refresh() {
      refreshed.incrementAndGet();
      if (l1IsAway) {
        throw new UnavailableException("L1 is away", new IllegalStateException());
      }
    }
  }

  /** From where a test reads that shares the broker with others. */
  ReadFrom here(Topic topic) {
    return ask(topics -> {
      var partitions = topics.partitionsOf(Set.of(topic));
      return ReadFrom.offsets(new InputOffsets(topics.offsets(partitions, OffsetSpec.latest())));
    });
  }

  private interface Question<T> {
    T of(KafkaBroker topics) throws Exception;
  }

  /** Asks again, as services do: each time they give Kafka three seconds. */
  private <T> T ask(Question<T> question) {
    try (var topics = broker(Map.of())) {
      return await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptionsMatching(failure -> failure.getCause() instanceof RetriableException)
          .until(() -> question.of(topics), Objects::nonNull);
    }
  }

  String servers() {
    return broker.bootstrapServers();
  }

  void stopBroker() {
    broker.close();
  }

  static SigningKey newKey() {
    return SigningKey.generate(new SecureRandom());
  }

  /** A participant with a registered key. */
  TopicClients join(Sender sender) {
    var key = newKey();
    keys.register(sender, key, 0, Long.MAX_VALUE);
    return clients(sender, key, Map.of());
  }

  TopicClients clients(Sender sender, Signer key, Map<String, String> consumer) {
    var settings = settings(sender, consumer);
    var deadLetters = closing(new DeadLetters(settings, meters));
    return new TopicClients(
        new EnvelopeSigner(NETWORK, sender, key),
        settings,
        closing(new KafkaBroker(settings, properties(Map.of()))),
        new RecordDecoder(
            NETWORK, keys, deadLetters, XtTracer.off(), new SenderClocks(clock, meters)),
        NETWORK,
        keys,
        XtTracer.off(),
        meters,
        clock,
        (_, failure) -> stopped.complete(failure));
  }

  KafkaBroker broker(Map<String, Integer> partitions) {
    return new KafkaBroker(settings(new Sender.Sequencer(A), Map.of()), properties(partitions));
  }

  ClientSettings settings(Sender sender, Map<String, String> consumer) {
    var properties = new KafkaProperties();
    properties.getConsumer().getProperties().putAll(consumer);
    KafkaConnectionDetails connection = () -> List.of(servers());
    return new ClientSettings(properties, connection, sender);
  }

  static TopicProperties properties(Map<String, Integer> partitions) {
    return new TopicProperties(
        true,
        (short) 1,
        1,
        partitions,
        Duration.ofDays(7),
        DataSize.ofGigabytes(1),
        Duration.ofDays(30));
  }

  <T extends AutoCloseable> T closing(T resource) {
    open.add(resource);
    return resource;
  }

  /** Everything in a topic, as stock tools see it. */
  List<ConsumerRecord<byte[], byte[]>> dump(String topic) {
    var settings = new HashMap<>(settings(new Sender.Sequencer(A), Map.of()).consumer("dump", 2));
    try (var consumer = new KafkaConsumer<byte[], byte[]>(settings)) {
      var partitions =
          consumer.partitionsFor(topic).stream()
              .map(info -> new TopicPartition(topic, info.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var left = new HashMap<>(consumer.endOffsets(partitions));
      var records = new ArrayList<ConsumerRecord<byte[], byte[]>>();
      while (left.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        consumer.poll(Duration.ofMillis(100)).forEach(records::add);
      }
      return records;
    }
  }

  static XtRequest xt(int n) {
    return new XtRequest(
        List.of(
            new TransactionRequest(A, List.of(Bytes.of((byte) (n >> 8), (byte) n))),
            new TransactionRequest(B, List.of(Bytes.of((byte) 2)))));
  }

  static OutgoingMessage outgoing(int n) {
    return OutgoingMessage.of(Topic.XT, xt(n));
  }

  @Override
  public void close() {
    open.reversed().forEach(TestNetwork::closeQuietly);
    if (owned) {
      broker.close();
    }
  }

  /** Where the next record of a topic of one partition comes to stand. */
  long nextOffset(Topic topic) {
    return here(topic).next().next().firstEntry().getValue();
  }

  /** Cuts off all that stands in a topic, and its dead letters. */
  void forget(Topic topic) throws Exception {
    var names = List.of(topic.topicName(), topic.deadLetterTopicName());
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers()))) {
      var query = new HashMap<TopicPartition, OffsetSpec>();
      for (var described : admin.describeTopics(names).allTopicNames().get().values()) {
        for (var each : described.partitions()) {
          query.put(new TopicPartition(described.name(), each.partition()), OffsetSpec.latest());
        }
      }
      var ends = new HashMap<TopicPartition, RecordsToDelete>();
      admin
          .listOffsets(query)
          .all()
          .get()
          .forEach(
              (partition, end) -> ends.put(partition, RecordsToDelete.beforeOffset(end.offset())));
      admin.deleteRecords(ends).all().get();
    }
  }

  /** Sets how large a record of a topic may be. */
  void limit(String topic, int bytes) throws Exception {
    var config =
        new AlterConfigOp(
            new ConfigEntry(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(bytes)),
            AlterConfigOp.OpType.SET);
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    try (var admin = Admin.create(Map.of("bootstrap.servers", servers()))) {
      admin.incrementalAlterConfigs(Map.of(resource, List.of(config))).all().get();
    }
  }

  private static synchronized EmbeddedKafka shared() {
    if (shared.isEmpty()) {
      var started = EmbeddedKafka.start(KafkaOptions.temporary());
      Runtime.getRuntime().addShutdownHook(new Thread(started::close, "shared-kafka-close"));
      shared = Optional.of(started);
    }
    return shared.get();
  }

  private static void closeQuietly(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      throw new IllegalStateException("cannot be closed", e);
    }
  }
}
