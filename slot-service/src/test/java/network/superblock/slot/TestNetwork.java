package network.superblock.slot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toUnmodifiableMap;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.L1BlockRef;
import network.superblock.protocol.slot.ActiveRollupSource;
import network.superblock.protocol.slot.ActiveRollups;
import network.superblock.service.clock.WallClock;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.settings.SettingsAutoConfiguration;
import network.superblock.service.tracing.TracingAutoConfiguration;
import network.superblock.testkit.CutLine;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.WrongClock;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A broker and everyone that the publisher talks to, with keys as L1 would name them. */
final class TestNetwork implements AutoCloseable {

  static final ChainId A = new ChainId(77777);
  static final ChainId B = new ChainId(88888);

  static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "queue");
  static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "store");
  static final Sender SUPERBLOCKS = new Sender.Publisher(Role.SUPERBLOCK_SERVICE, "superblocks");

  /** The hash of the superblock before the first. */
  static final Hash32 GENESIS = Hash32.fromHex("0x" + "ab".repeat(32));

  private static final Map<Sender, SigningKey> KEYS =
      Stream.of(
              slots("one"),
              slots("two"),
              QUEUE,
              STORE,
              SUPERBLOCKS,
              new Sender.Sequencer(A),
              new Sender.Sequencer(B))
          .collect(toUnmodifiableMap(Function.identity(), TestNetwork::keyOf));

  private final KafkaOptions kafka;
  private EmbeddedKafka broker;
  private final Instant genesis;
  private final Map<Sender, ConfigurableApplicationContext> open = new HashMap<>();

  TestNetwork(Instant genesis) {
    this(genesis, KafkaOptions.temporary());
  }

  /** A network whose broker can be stopped and started again, if it keeps its data. */
  TestNetwork(Instant genesis, KafkaOptions options) {
    this.genesis = genesis;
    this.broker = EmbeddedKafka.start(options);
    this.kafka = options.on(broker.port());
  }

  void stopBroker() {
    broker.close();
  }

  void startBroker() {
    broker = EmbeddedKafka.start(kafka);
  }

  String bootstrapServers() {
    return broker.bootstrapServers();
  }

  /** Starts a replica of the publisher. */
  ConfigurableApplicationContext publisher(String name) {
    return start(Publisher.class, slots(name), Map.of());
  }

  /** Starts a replica of the publisher with some settings of its own. */
  ConfigurableApplicationContext publisher(String name, Map<String, ?> settings) {
    return start(Publisher.class, slots(name), settings);
  }

  /** Starts a replica of the publisher whose clock is wrong. */
  ConfigurableApplicationContext publisher(String name, Duration ahead) {
    return start(Publisher.class, slots(name), Map.of(WrongClock.AHEAD, ahead));
  }

  /** Starts a replica of the publisher that asks an L1, to which a line leads. */
  ConfigurableApplicationContext publisherOn(TestL1 l1, CutLine line, String name, long chainId) {
    return start(
        SlotServiceApplication.class,
        slots(name),
        Map.of(
            "superblock.l1.url",
            "http://127.0.0.1:" + line.port(),
            "superblock.l1.chain-id",
            chainId,
            "superblock.l1.registry",
            l1.registry(),
            "superblock.l1.poll",
            "1s",
            "superblock.l1.timeout",
            "1s"));
  }

  /** An L1 that names everyone here. */
  static TestL1 l1() {
    return TestL1.start(
        List.of(
            new PublisherKey(PublisherRole.SLOT_SERVICE, addressOf(slots("one"))),
            new PublisherKey(PublisherRole.XT_QUEUE_SERVICE, addressOf(QUEUE)),
            new PublisherKey(PublisherRole.BLOCK_STORE_SERVICE, addressOf(STORE))),
        Stream.of(A, B).map(TestNetwork::registered).toList());
  }

  private static RegisteredRollup registered(ChainId chain) {
    return new RegisteredRollup(
        chain,
        anchorOf(chain),
        addressOf(new Sender.Sequencer(chain)),
        TestL1.OWNER,
        TestL1.OWNER,
        "http://127.0.0.1:1",
        new Slot(1),
        true);
  }

  private static Address addressOf(Sender sender) {
    return keyOf(sender).address();
  }

  static Sender slots(String name) {
    return new Sender.Publisher(Role.SLOT_SERVICE, name);
  }

  void stopPublisher(String name) {
    var context = open.remove(slots(name));
    if (context != null) {
      context.close();
    }
  }

  /** Cuts off all that the slot topic holds, as retention does; the offset of its next record. */
  long forgetSlots() throws Exception {
    var slots = new TopicPartition(Topic.SLOT.topicName(), 0);
    try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
      var end =
          admin
              .listOffsets(Map.of(slots, OffsetSpec.latest()))
              .partitionResult(slots)
              .get()
              .offset();
      admin.deleteRecords(Map.of(slots, RecordsToDelete.beforeOffset(end))).all().get();
      return end;
    }
  }

  /** The topics as {@code sender} writes and reads them. */
  TopicClients topicsOf(Sender sender) {
    var context = open.getOrDefault(sender, null);
    return (context == null
            ? start(Participant.class, sender, Map.of("spring.main.web-application-type", "none"))
            : context)
        .getBean(TopicClients.class);
  }

  private ConfigurableApplicationContext start(Class<?> main, Sender sender, Map<String, ?> more) {
    var settings = new HashMap<String, Object>(settings(sender));
    settings.put("superblock.security.profile", "devnet");
    settings.putAll(more);
    var context = ServiceApplication.start(main, "slot-service", settings);
    open.put(sender, context);
    return context;
  }

  private Map<String, ?> settings(Sender sender) {
    return Map.of(
        "server.port",
        0,
        "spring.kafka.bootstrap-servers",
        broker.bootstrapServers(),
        "superblock.network.id",
        "test",
        "superblock.network.genesis",
        genesis.toString(),
        "superblock.network.genesis-hash",
        GENESIS.toString(),
        "superblock.network.slot-duration",
        "3s",
        "superblock.network.seal-cutover",
        "2s",
        "superblock.network.scp-timer",
        "1500ms",
        "superblock.identity.sender",
        sender.id(),
        "superblock.identity.key",
        keyOf(sender).exportHex());
  }

  private static SigningKey keyOf(Sender sender) {
    return SigningKey.fromHex(Hash32.of(Keccak256.hash(sender.id().getBytes(UTF_8))).toString());
  }

  @Override
  public void close() {
    List.copyOf(open.values()).forEach(ConfigurableApplicationContext::close);
    broker.close();
  }

  /** The block from which the network follows the rollup. */
  static BlockRef anchorOf(ChainId chain) {
    var genesis = Hash32.of(Keccak256.hash(chain.toString().getBytes(UTF_8)));
    return new BlockRef(new BlockNumber(0), genesis);
  }

  @Configuration(proxyBeanMethods = false)
  @Import({SlotServiceApplication.class, Registry.class, WrongClock.class})
  static class Publisher {}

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

  /** What L1 would say, for the tests that have none. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnProperty(name = "superblock.l1.url", matchIfMissing = true, havingValue = "none")
  @Import(network.superblock.service.kafka.TopicsAutoConfiguration.class)
  static class Registry {

    @Bean
    KeyRing keyRing() {
      return new KeyRing() {
        @Override
        public SenderKeys since(long l1Block) {
          return sender ->
              Optional.ofNullable(KEYS.get(sender))
                  .<Set<Address>>map(key -> Set.of(key.address()))
                  .orElse(Set.of());
        }

        @Override
        public void refresh() {}
      };
    }

    @Bean
    ActiveRollupSource rollups() {
      var anchors = new TreeMap<ChainId, BlockRef>();
      for (var chain : List.of(A, B)) {
        anchors.put(chain, anchorOf(chain));
      }
      var active = new ActiveRollups(new L1BlockRef(1, Hash32.ZERO), anchors);
      return _ -> Optional.of(active);
    }
  }
}
