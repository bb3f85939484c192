package network.superblock.blockstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.service.lifecycle.ServiceTasks;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A block store in a {@link TestNetwork}, with an L1 that registers its rollups and a publisher.
 */
final class TestStore {

  static final ChainId A = new ChainId(11111);
  static final ChainId B = new ChainId(22222);

  /** Takes part in xTs and is away: what it owes is nobody's concern here. */
  static final ChainId PARTNER = new ChainId(33333);

  /** These two are OP rollups, and only the second has a trusted node. */
  static final ChainId OP = new ChainId(44444);

  static final ChainId WATCHED = new ChainId(55555);

  static final Sender SUPERBLOCKS = new Sender.Publisher(Role.SUPERBLOCK_SERVICE, "a");
  static final Duration RETENTION = Duration.ofHours(1);

  private static final Sender SLOTS = new Sender.Publisher(Role.SLOT_SERVICE, "a");
  private static final Term TERM = new Term(1);
  private static @Nullable TestStore shared;

  final TestNetwork network;
  final TestL1 l1;
  final TestPublisher publisher;
  final VerdictReader verdicts;
  final FinalizingNode node;
  private final List<TestRollup> rollups;
  private @Nullable ConfigurableApplicationContext context;

  /** Starts all but the store itself. */
  TestStore(TestNetwork network, TestRollup... rollups) {
    this.network = network;
    this.rollups = List.of(rollups);
    this.l1 =
        network.startL1(
            List.of(SLOTS, SUPERBLOCKS, identityOf("a"), identityOf("b")),
            Stream.of(rollups).map(each -> registered(each)).toList());
    Stream.of(rollups)
        .forEach(each -> l1.callAsOwner(RegistryContract.waiveVerification(each.chain(), true)));
    l1.mine((int) TestPublisher.L1_BLOCK.number());
    this.publisher =
        new TestPublisher(record -> network.send(SLOTS, Topic.SLOT, TERM, record), rollups);
    this.verdicts = network.closing(new VerdictReader(network.bootstrapServers()));
    this.node = network.closing(new FinalizingNode());
    publisher.lead(TERM, SLOTS.name());
  }

  /**
   * Returns one store at work for all tests of the JVM. Each test opens slots after those before.
   */
  static synchronized TestStore shared() {
    if (shared == null || shared.network.isClosed()) {
      shared =
          new TestStore(
              afterAllBlocks(TestNetwork.start()),
              new TestRollup(A),
              new TestRollup(B),
              new TestRollup(PARTNER),
              new TestRollup(OP),
              new TestRollup(WATCHED));
      shared.start();
    }
    return shared;
  }

  /**
   * Gives a network the schedule of synthetic blocks, and a time at which none of them is early.
   */
  static TestNetwork afterAllBlocks(TestNetwork network) {
    network.withSchedule(TestPublisher.SCHEDULE).clock().advance(Duration.ofDays(1));
    return network;
  }

  /** Waits until the assertion holds. */
  static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(TestNetwork.TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .untilAsserted(assertion);
  }

  /** Waits until the replica has started its work, and returns it. */
  static ConfigurableApplicationContext atWork(ConfigurableApplicationContext replica) {
    var tasks = replica.getBean(ServiceTasks.class);
    eventually(() -> assertThat(tasks.health().getStatus()).isEqualTo(Status.UP));
    return replica;
  }

  TestRollup rollup(ChainId chain) {
    return rollups.stream().filter(each -> each.chain().equals(chain)).findAny().orElseThrow();
  }

  /** Prepares the replica "a" or "b". Both use the same database. */
  ServiceBuilder replica(String name) {
    return network
        .service(BlockStoreApplication.class, identityOf(name))
        .withDatabase()
        .withL1(l1)
        .set("block-store.trusted-nodes." + WATCHED, node.url())
        .set("block-store.retention", RETENTION.toString());
  }

  /** Starts the replica "a". */
  void start() {
    context = atWork(replica("a").start());
  }

  void stop() {
    requireNonNull(context).close();
  }

  <T> T bean(Class<T> type) {
    return requireNonNull(context).getBean(type);
  }

  RunningService service() {
    return RunningService.of(requireNonNull(context));
  }

  /** Sends the block with its head signed. */
  void submit(L2Block block) {
    send(block.chain(), TestNetwork.signed(block));
  }

  /** Sends the candidate block for a vote. */
  void vote(InstanceId instance, int vote, L2Block candidate) {
    send(candidate.chain(), new CandidateBlock(instance, new VoteNumber(vote), candidate));
  }

  /** Writes to the block topic as the rollup's sequencer. */
  void send(ChainId chain, ProtocolMessage message) {
    network.send(new Sender.Sequencer(chain), Topic.BLOCK, message);
  }

  private static RegisteredRollup registered(TestRollup rollup) {
    var usual = TestNetwork.rollup(rollup.chain(), rollup.anchor().ref(), rollup.mailbox());
    var kind = Set.of(OP, WATCHED).contains(rollup.chain()) ? RollupKind.OP_STACK : usual.kind();
    return new RegisteredRollup(
        usual.chain(),
        kind,
        usual.admin(),
        usual.anchor(),
        usual.sequencer(),
        usual.coordinator(),
        usual.mailbox(),
        usual.endpoint(),
        usual.startingSlot(),
        usual.active());
  }

  private static Sender identityOf(String replica) {
    return new Sender.Publisher(Role.BLOCK_STORE_SERVICE, replica);
  }
}
