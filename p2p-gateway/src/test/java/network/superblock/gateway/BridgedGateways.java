package network.superblock.gateway;

import static network.superblock.gateway.Promises.KEY;
import static network.superblock.gateway.Promises.SLASHER;
import static network.superblock.gateway.Promises.WINDOW;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.libp2p.HostConfig;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.preconfirmation.P2pNode;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkMetrics;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.lookahead.FixedLookahead;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.validation.LinkRule;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.SharedPostgres;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts gateways of two chains between a {@link TestNetwork} and the gossip network, and peers.
 */
final class BridgedGateways {

  static final ChainId OURS = new ChainId(77777);
  static final ChainId THEIRS = new ChainId(88888);

  static final Sender SLOTS = new Sender.Publisher(Role.SLOT_SERVICE, "one");
  static final Sender SUPERBLOCKS = new Sender.Publisher(Role.SUPERBLOCK_SERVICE, "one");

  private final TestNetwork network;
  private final Path directory;
  private final TestL1 l1;
  private final Map<String, PostgresDatabase> databases = new HashMap<>();

  /** What somebody wrote, by its sender and by what it is known by. */
  record Written(String sender, Hash32 id) {}

  /** A node of another operator. */
  record Peer(P2pNode node, PreconfirmationSdk sdk) {
    String address() {
      return node.host().addresses().getFirst().toString();
    }
  }

  BridgedGateways(TestNetwork network, Path directory) {
    this.network = network;
    this.directory = directory;
    var anchor = new BlockRef(new BlockNumber(0), Hash32.fromHex("0x" + "22".repeat(32)));
    this.l1 =
        network.startL1(
            List.of(SLOTS, SUPERBLOCKS, identityOf("first"), identityOf("second")),
            Stream.of(OURS, THEIRS)
                .map(chain -> TestNetwork.rollup(chain, anchor, TestL1.OWNER))
                .toList());
  }

  /** Starts the gateway "first" or "second", which continues if it was there before. */
  ConfigurableApplicationContext start(String name, boolean publishes, String... peers) {
    return awaitChains(prepare(name, publishes, peers).start());
  }

  /** Waits until the gateway has joined the gossip networks of both chains, and returns it. */
  static ConfigurableApplicationContext awaitChains(ConfigurableApplicationContext gateway) {
    until("both chains", () -> node(gateway).chains().size() == 2);
    return gateway;
  }

  ServiceBuilder prepare(String name, boolean publishes, String... peers) {
    var database =
        databases.computeIfAbsent(name, _ -> SharedPostgres.databaseOf(BridgedGateways.class));
    var settings = new HashMap<String, Object>();
    settings.put("gateway.listen", "/ip4/127.0.0.1/tcp/0");
    settings.put("gateway.identity-file", directory.resolve(name + ".key").toString());
    if (peers.length > 0) {
      settings.put("gateway.peers", String.join(",", peers));
    }
    var chains = List.of(OURS, THEIRS);
    for (var i = 0; i < chains.size(); i++) {
      var chain = "gateway.chains[" + i + "].";
      settings.put(chain + "id", chains.get(i));
      settings.put(chain + "slasher", SLASHER);
      settings.put(chain + "genesis", 0);
      settings.put(chain + "slot-seconds", WINDOW);
      settings.put(chain + "signers", KEY.address());
      settings.put(chain + "publish", publishes);
    }
    return network
        .service(GatewayApplication.class, identityOf(name))
        .withDatabase(database)
        .withL1(l1)
        .setAll(settings);
  }

  /** Starts a node without Kafka, connected to an address. */
  Peer peer(ChainId chain, String address) {
    var node =
        P2pNode.start(
            HostConfig.listeningOn("/ip4/127.0.0.1/tcp/0"),
            Identity.generate(),
            network.clock(),
            SdkMetrics.NONE,
            Duration.ofMinutes(5));
    network.closing(node);
    var config = SdkConfig.forChain(chain, SLASHER);
    var sdk =
        new PreconfirmationSdk(
            node,
            config,
            new MemoryStorage(config.caches()),
            new FixedLookahead(0, WINDOW, List.of(KEY.address())),
            LinkRule.DEFAULT,
            network.clock(),
            SdkMetrics.NONE);
    network.closing(sdk);
    sdk.updateHead(ConfirmedTip.at(0)).join();
    node.host().dial(Multiaddr.parse(address)).toCompletableFuture().join();
    until("the peer's mesh", () -> isMeshed(node, sdk));
    return new Peer(node, sdk);
  }

  static GatewayNode node(ConfigurableApplicationContext gateway) {
    return gateway.getBean(GatewayNode.class);
  }

  static PreconfirmationSdk sdk(ConfigurableApplicationContext gateway, ChainId chain) {
    return Objects.requireNonNull(node(gateway).chains().get(chain));
  }

  static String address(ConfigurableApplicationContext gateway) {
    return node(gateway).node().orElseThrow().host().addresses().getFirst().toString();
  }

  static void awaitMesh(ConfigurableApplicationContext gateway, ChainId... chains) {
    var node = node(gateway).node().orElseThrow();
    for (var chain : chains) {
      until("mesh of " + chain, () -> isMeshed(node, sdk(gateway, chain)));
    }
  }

  static double read(ConfigurableApplicationContext gateway, String outcome) {
    var counter =
        gateway
            .getBean(MeterRegistry.class)
            .find("p2p_kafka_read")
            .tag("outcome", outcome)
            .counter();
    return counter == null ? 0 : counter.count();
  }

  /** Has a chain's sequencer write a message. */
  void sequencerWrites(Topic topic, PreconfirmationRecord message) {
    network.send(new Sender.Sequencer(message.chain()), topic, message);
  }

  /** Has a chain's sequencer write a commitment, after one of the lists of {@link Promises}. */
  void order(ChainId chain, int list, SignedCommitment signed) {
    var body = Bytes.of(Promises.body(list).toByteArray());
    sequencerWrites(
        Topic.PRECONF_TXLIST,
        new PreconfirmationRecord.TxList(chain, Promises.list(list).hash(), body));
    sequencerWrites(Topic.PRECONF_COMMITMENT, commitment(chain, signed));
  }

  static PreconfirmationRecord.Commitment commitment(ChainId chain, SignedCommitment signed) {
    return new PreconfirmationRecord.Commitment(chain, Bytes.of(signed.encode().toByteArray()));
  }

  static long headOf(PreconfirmationSdk sdk) {
    return sdk.head().blockNumber().saturated();
  }

  /** What gateways wrote of a chain, in no order between the topics. */
  List<Written> writtenByGateways(ChainId chain) {
    var written = new ArrayList<Written>();
    for (var topic : List.of(Topic.PRECONF_COMMITMENT, Topic.PRECONF_TXLIST)) {
      for (var record : network.read(topic)) {
        if (record.sender() instanceof Sender.Publisher gateway
            && record.message() instanceof PreconfirmationRecord message
            && message.chain().equals(chain)) {
          written.add(new Written(gateway.id(), idOf(message)));
        }
      }
    }
    return written;
  }

  Set<Hash32> idsIn(ChainId chain) {
    return writtenByGateways(chain).stream().map(Written::id).collect(Collectors.toSet());
  }

  static Set<Hash32> idsOf(SignedCommitment signed, int list) {
    return Set.of(
        Hash32.of(Keccak256.hash(signed.encode().toByteArray())), Promises.list(list).hash());
  }

  private static Hash32 idOf(PreconfirmationRecord message) {
    return switch (message) {
      case PreconfirmationRecord.TxList list -> list.hash();
      case PreconfirmationRecord.Commitment commitment ->
          Hash32.of(Keccak256.hash(commitment.signed().toArray()));
    };
  }

  static void until(String what, BooleanSupplier condition) {
    await(what)
        .atMost(TestNetwork.TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(50))
        .until(condition::getAsBoolean);
  }

  private static boolean isMeshed(P2pNode node, PreconfirmationSdk sdk) {
    var mesh = node.host().gossip().stats().toCompletableFuture().join().mesh();
    var protocols = sdk.config().protocols();
    return Stream.of(protocols.commitmentTopic(), protocols.txListTopic())
        .allMatch(topic -> mesh.containsKey(topic) && !mesh.get(topic).isEmpty());
  }

  private static Sender identityOf(String gateway) {
    return new Sender.Publisher(Role.P2P_GATEWAY, gateway);
  }
}
