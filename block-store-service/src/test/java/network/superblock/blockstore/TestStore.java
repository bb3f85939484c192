package network.superblock.blockstore;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Topic;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.testkit.SharedPostgres;
import network.superblock.testkit.WrongClock;
import org.springframework.context.ConfigurableApplicationContext;

/** One block store at work for all tests of the JVM. Each test opens slots after those before. */
final class TestStore {

  static final TestRollup A = new TestRollup(11111);
  static final TestRollup B = new TestRollup(22222);

  /** Takes part in xTs and is away: what it owes is nobody's concern here. */
  static final TestRollup PARTNER = new TestRollup(33333);

  private static final Map<String, String> SETTINGS = Map.of("block-store.retention", "1d");

  private static final class Holder {
    static final TestStore STORE = new TestStore();
  }

  final TestNetwork network;
  final TestPublisher publisher;
  final VerdictReader verdicts;
  private final PostgresDatabase database = SharedPostgres.databaseOf(TestStore.class);
  private final Map<ChainId, TestSender> sequencers = new HashMap<>();
  private ConfigurableApplicationContext context;

  private TestStore() {
    this.network = new TestNetwork(A, B, PARTNER);
    this.context = network.store("a", database, SETTINGS);
    TestNetwork.awaitWork(context);
    this.publisher = network.publisher(A, B, PARTNER);
    this.verdicts = network.verdicts();
    Runtime.getRuntime().addShutdownHook(new Thread(network::close, "test-network-close"));
  }

  static TestStore shared() {
    return Holder.STORE;
  }

  <T> T bean(Class<T> type) {
    return context.getBean(type);
  }

  /** What Kafka clients connect to. */
  String servers() {
    return network.servers();
  }

  String url() {
    return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
  }

  /** Another replica, on the same database. */
  ConfigurableApplicationContext replica(String name) {
    return replica(name, SETTINGS);
  }

  /** A replica whose clock is wrong. */
  ConfigurableApplicationContext replica(String name, Duration ahead) {
    return replica(name, Map.of(WrongClock.AHEAD, ahead.toString()));
  }

  ConfigurableApplicationContext replica(String name, Map<String, String> settings) {
    var replica = network.store(name, database, settings);
    TestNetwork.awaitWork(replica);
    return replica;
  }

  void stop() {
    context.close();
  }

  void start() {
    context = replica("a");
  }

  void restartWithRetention(String retention) {
    stop();
    context = replica("a", Map.of("block-store.retention", retention));
  }

  TestSender sequencerOf(TestRollup rollup) {
    return sequencers.computeIfAbsent(rollup.chain(), _ -> network.sequencerOf(rollup));
  }

  void submit(L2Block block) {
    sequencerOf(rollupOf(block)).write(Topic.BLOCK, block);
  }

  /** Sends the candidate block for a vote. */
  void vote(InstanceId instance, int vote, L2Block candidate) {
    sequencerOf(rollupOf(candidate))
        .write(Topic.BLOCK, new CandidateBlock(instance, new VoteNumber(vote), candidate));
  }

  private static TestRollup rollupOf(L2Block block) {
    return block.chain().equals(A.chain()) ? A : B;
  }
}
