package network.superblock.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.TopicLayout;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.EnvelopeVerifier;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.clock.WallClock;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.settings.SettingsAutoConfiguration;
import network.superblock.service.tracing.XtTracer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Everything around a service under test: Kafka with empty topics, an empty database, everybody's
 * keys, and a clock that only the test moves.
 *
 * <pre>{@code
 * try (var network = TestNetwork.start()) {
 *   var queue = network.service(XtQueueApplication.class, QUEUE).withDatabase().start();
 *   network.send(SLOTS, Topic.SLOT, term, startSlot);
 *   network.clock().advance(Duration.ofSeconds(12));
 *   await().until(() -> !network.read(Topic.XT).isEmpty());
 * }
 * }</pre>
 *
 * <p>The topics' names are part of the protocol, so the JVM's broker serves one network at a time:
 * {@link #start} closes the previous network and deletes its topics. That takes about a second, so
 * start one network for each test class where the tests allow it.
 *
 * <p>Closing the network closes all that it started, newest first. Any thread may send and read;
 * the other methods are for the test's own thread.
 */
public final class TestNetwork implements AutoCloseable {

  public static final NetworkId ID = new NetworkId("test");

  /** A placeholder address for the mailbox contract, for tests that run without a real rollup. */
  public static final Address MAILBOX = Address.fromHex("0x" + "4d".repeat(20));

  /** The parent hash of the first superblock. */
  public static final Hash32 GENESIS_HASH = Hash32.fromHex("0x" + "ab".repeat(32));

  /** The default slot schedule of a test network, with the default durations. */
  public static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          Instant.parse("2026-01-01T00:00:00Z"),
          Duration.ofSeconds(12),
          Duration.ofSeconds(8),
          Duration.ofSeconds(3));

  /** The timeout for expected events in tests, generous enough for a busy machine. */
  public static final Duration TIMEOUT = Duration.ofSeconds(90);

  // These Spring configurations are named as strings to avoid a module dependency cycle:
  // service-kafka's tests use this class.
  private static final List<String> KAFKA_CONFIGURATIONS =
      List.of(
          "org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration",
          "network.superblock.service.kafka.TopicsAutoConfiguration");

  // Records have the test clock's old timestamps, so normal retention would delete them.
  private static final Duration RETENTION = Duration.ofDays(36_500);
  private static final TopicLayout TOPICS =
      new TopicLayout((short) 1, 1, Topic.DEFAULT_PARTITIONS, RETENTION, Long.MAX_VALUE, RETENTION);

  private static final HeadDomain HEADS = new HeadDomain(ID);
  private static final Map<Sender, SigningKey> KEYS = new ConcurrentHashMap<>();
  private static @Nullable TestNetwork onSharedBroker;

  private final String bootstrapServers;
  private final @Nullable RestartableBroker ownBroker;
  private final RawTopics raw;
  private final ManualClock manualClock = new ManualClock(SCHEDULE.genesis());
  private final Map<String, Object> commonSettings = new HashMap<>();
  private final Map<Sender, ConfigurableApplicationContext> participants = new HashMap<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();
  private volatile InstantSource clock = manualClock;
  private SlotSchedule schedule = SCHEDULE;
  private @Nullable PostgresDatabase database;
  private volatile boolean closed;

  private TestNetwork(String bootstrapServers, @Nullable RestartableBroker ownBroker) {
    this.bootstrapServers = bootstrapServers;
    this.ownBroker = ownBroker;
    if (ownBroker != null) {
      closing(ownBroker);
    }
    this.raw = closing(new RawTopics(bootstrapServers));
    raw.create(TOPICS);
  }

  /** Starts a network on the JVM's broker. Its topics exist and are empty. */
  public static synchronized TestNetwork start() {
    if (onSharedBroker != null) {
      onSharedBroker.close();
    }
    SharedKafka.clear();
    onSharedBroker = new TestNetwork(SharedKafka.servers(), null);
    return onSharedBroker;
  }

  /** Starts a network on an embedded broker of its own, which the test may stop and start. */
  public static TestNetwork startWithOwnBroker() {
    var broker = new RestartableBroker();
    return new TestNetwork(broker.bootstrapServers(), broker);
  }

  /** Returns the sender's key, which is the same in every JVM. */
  public static SigningKey keyOf(Sender sender) {
    return KEYS.computeIfAbsent(
        sender,
        _ -> SigningKey.fromHex(Hash32.of(Keccak256.hash(sender.id().getBytes(UTF_8))).toString()));
  }

  /** Signs a block with its sequencer's test key, using a placeholder for the mailbox roots. */
  public static L2Block signed(L2Block block) {
    return HEADS.sign(
        block, HeadSignature.UNKNOWN_ROOTS, keyOf(new Sender.Sequencer(block.chain())));
  }

  /** Signs a chain head with the test key of the rollup's sequencer. */
  public static ChainHead signed(ChainId chain, ChainHead head) {
    var key = keyOf(new Sender.Sequencer(chain));
    return head.with(HEADS.sign(chain, head.ref(), HeadSignature.UNKNOWN_ROOTS, 0, key));
  }

  /** Returns a stub of the L1 key registry, in which every sender's test key is registered. */
  public static KeyRing keyRing() {
    return new KeyRing() {
      @Override
      public SenderKeys since(long l1Block) {
        return sender -> Set.of(keyOf(sender).address());
      }

      @Override
      public void refresh() {}
    };
  }

  /** Returns an L1 registry entry for an active rollup whose sequencer uses its test key. */
  public static RegisteredRollup rollup(ChainId chain, BlockRef anchor, Address mailbox) {
    return new RegisteredRollup(
        chain,
        RollupKind.STANDALONE,
        TestL1.OWNER,
        anchor,
        keyOf(new Sender.Sequencer(chain)).address(),
        TestL1.OWNER,
        mailbox,
        "http://127.0.0.1:1",
        new Slot(1),
        true);
  }

  /** Starts a real L1 whose registry names these publishers' keys and these rollups. */
  public TestL1 startL1(Collection<? extends Sender> publishers, List<RegisteredRollup> rollups) {
    var keys =
        publishers.stream()
            .map(sender ->
                new PublisherKey(
                    PublisherRole.valueOf(sender.role().name()), keyOf(sender).address()))
            .toList();
    return closing(TestL1.start(keys, rollups));
  }

  /**
   * Returns the clock of all services and senders. It stays at genesis until it is advanced.
   *
   * @throws IllegalStateException if the network runs in real time
   */
  public ManualClock clock() {
    if (!clock.equals(manualClock)) {
      throw new IllegalStateException("this network runs in real time");
    }
    return manualClock;
  }

  public SlotSchedule schedule() {
    return schedule;
  }

  /** Sets the slot schedule and moves the test clock to genesis. Call before services start. */
  public TestNetwork withSchedule(SlotSchedule other) {
    schedule = other;
    manualClock.set(other.genesis());
    return this;
  }

  /** Uses the machine's clock, for a test about real time. Call it before anything starts. */
  public TestNetwork inRealTime(SlotSchedule other) {
    clock = new WallClock();
    return withSchedule(other);
  }

  /** Adds a setting for all services that are configured afterwards. */
  public TestNetwork set(String name, Object value) {
    commonSettings.put(name, value);
    return this;
  }

  /** Returns a builder for a service under test that signs Kafka records as {@code sender}. */
  public ServiceBuilder service(Class<?> main, Sender sender) {
    var name = sender instanceof Sender.Sequencer ? "sequencer-service" : sender.role().wireName();
    return service(main, name, sender);
  }

  /** Returns a builder for a service whose own settings are in {@code <name>.yml}. */
  public ServiceBuilder service(Class<?> main, String name, Sender sender) {
    return service(main, name).setAll(settingsOf(sender)).setAll(commonSettings);
  }

  /** Returns a builder for a service that writes no Kafka records, and so needs no identity. */
  public ServiceBuilder service(Class<?> main, String name) {
    requireOpen();
    return new ServiceBuilder(this, main, name, clock)
        .set("server.port", 0)
        .set("superblock.security.profile", "devnet")
        .set("superblock.security.limit.per-address", 1_000_000);
  }

  /** Returns this network's database on the JVM's Postgres. Each service has its own schema. */
  public PostgresDatabase database() {
    if (database == null) {
      database = SharedPostgres.databaseOf(TestNetwork.class);
    }
    return database;
  }

  public String bootstrapServers() {
    return bootstrapServers;
  }

  /** Signs and sends a message without a leadership term, and waits for Kafka's ack. */
  public RecordMetadata send(Sender sender, Topic topic, ProtocolMessage message) {
    return send(sender, topic, new Term(0), message);
  }

  /** Signs a message, writes it to Kafka with the test clock's time, and waits for the ack. */
  public RecordMetadata send(Sender sender, Topic topic, Term term, ProtocolMessage message) {
    requireOpen();
    var signed = new EnvelopeSigner(ID, sender, keyOf(sender)).sign(topic, term, message);
    return raw.write(signed, clock.instant());
  }

  /** Returns the topic's current records, except those whose signed envelope is invalid. */
  public List<ReceivedRecord> read(Topic topic) {
    requireOpen();
    return raw.read(topic, new EnvelopeVerifier(ID, keyRing().since(0)));
  }

  /** Returns raw Kafka access, to write invalid records, read dead letters or truncate a topic. */
  public RawTopics raw() {
    return raw;
  }

  /**
   * Returns a Kafka client bean that signs as {@code sender}, without starting a service. Use
   * {@code beanOf(sender, TopicClients.class)} to read or write topics as services do.
   */
  public synchronized <T> T beanOf(Sender sender, Class<T> type) {
    requireOpen();
    return participants.computeIfAbsent(sender, _ -> closing(participant(sender))).getBean(type);
  }

  /** Opens an initially disconnected TCP proxy to a local server, such as Postgres or L1. */
  public TcpProxy proxyTo(int port) {
    return closing(TcpProxy.cutOffFrom(port));
  }

  /**
   * Simulates a Kafka outage by stopping the broker; needs {@link #startWithOwnBroker}. Cutting a
   * proxy would not work, because clients connect to the broker's advertised address.
   */
  public void stopBroker() {
    ownBroker().stop();
  }

  /** Starts the stopped broker again, on its port and with its records. */
  public void startBroker() {
    ownBroker().start();
  }

  /** Registers a resource to be closed with the network, in reverse order of registration. */
  public synchronized <T extends AutoCloseable> T closing(T resource) {
    resources.push(resource);
    return resource;
  }

  /** Returns whether this network was closed, by a test or by starting the next network. */
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    var failure = new IllegalStateException("the network did not close cleanly");
    for (var resource = newestResource(); resource != null; resource = newestResource()) {
      try {
        resource.close();
      } catch (Exception e) {
        failure.addSuppressed(e);
      }
    }
    closed = true;
    if (failure.getSuppressed().length > 0) {
      throw failure;
    }
  }

  private synchronized @Nullable AutoCloseable newestResource() {
    return resources.poll();
  }

  private Map<String, Object> settingsOf(Sender sender) {
    return Map.of(
        "spring.kafka.bootstrap-servers", bootstrapServers,
        "superblock.kafka.retention", RETENTION.toString(),
        "superblock.network.id", ID.value(),
        "superblock.network.genesis", schedule.genesis().toString(),
        "superblock.network.genesis-hash", GENESIS_HASH.toString(),
        "superblock.network.slot-duration", schedule.duration().toString(),
        "superblock.network.seal-cutover", schedule.sealCutover().toString(),
        "superblock.network.scp-timer", schedule.scpTimer().toString(),
        "superblock.identity.sender", sender.id(),
        "superblock.identity.key", keyOf(sender).exportHex());
  }

  private ConfigurableApplicationContext participant(Sender sender) {
    var context = new AnnotationConfigApplicationContext();
    var settings = new MapPropertySource("test", settingsOf(sender));
    context.getEnvironment().getPropertySources().addFirst(settings);
    context.registerBean(InstantSource.class, () -> clock);
    context.registerBean(KeyRing.class, TestNetwork::keyRing);
    context.registerBean(XtTracer.class, XtTracer::off);
    context.registerBean(SimpleMeterRegistry.class, () -> new SimpleMeterRegistry());
    context.registerBean(
        ServiceStop.class, () -> LoggerFactory.getLogger(TestNetwork.class)::error);
    context.register(SettingsAutoConfiguration.class);
    KAFKA_CONFIGURATIONS.forEach(name -> context.register(ClassUtils.resolveClassName(name, null)));
    context.refresh();
    return context;
  }

  private RestartableBroker ownBroker() {
    if (ownBroker == null) {
      throw new IllegalStateException("the broker is shared: use startWithOwnBroker()");
    }
    return ownBroker;
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the network was closed, or another one was started");
    }
  }
}
