package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.CANCELLING;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.protocol.queue.StatusName.SETTLED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.client.SuperblockClient;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.postgres.OfferRepository;
import network.superblock.xtqueue.postgres.QueueStore;
import network.superblock.xtqueue.simulation.AccountReader;
import network.superblock.xtqueue.simulation.XtSimulator;
import org.jspecify.annotations.Nullable;

/** One queue at work and its publisher. Tests share them, and each begins in a new slot. */
final class QueueScene {

  private static @Nullable QueueScene shared;

  final TestNetwork network = TestNetwork.start();
  final ManualRegistry registry = new ManualRegistry();
  final PostgresDatabase database = network.database();
  final RunningService service;
  final SuperblockClient client;
  final TestPublisher publisher;
  final XtSimulator simulator;
  final AccountReader accounts;
  private final QueueStore store;
  private final OfferRepository offers;

  private QueueScene() {
    var queue = registry.queue(network, "queue").start();
    this.store = queue.getBean(QueueStore.class);
    this.offers = queue.getBean(OfferRepository.class);
    this.simulator = queue.getBean(XtSimulator.class);
    this.accounts = queue.getBean(AccountReader.class);
    this.service = RunningService.of(queue);
    this.client = service.client();
    service.awaitReady();
    this.publisher = network.closing(new TestPublisher(network));
  }

  /** Returns the scene of the earlier tests, unless another network has taken the broker since. */
  static synchronized QueueScene shared() {
    if (shared == null || shared.network.isClosed()) {
      shared = new QueueScene();
    }
    Wallet.follow(shared.network);
    return shared;
  }

  /** What one test leaves would hold the chains that the next one needs. */
  void clear() {
    registry.resetSequencers();
    // The cutover returns running xTs to the queue, and the list must show them.
    nextSlot();
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          var waiting = client.xts().withStatus(QUEUED, null, null).items();
          waiting.forEach(xt -> client.xts().cancelAsOperator(xt.xtId()));
          return waiting.isEmpty();
        });
    // An offered xT is cancelled when the next slot starts.
    nextSlot();
    for (var status : List.of(QUEUED, CANCELLING, STARTED)) {
      assertThat(client.xts().withStatus(status, null, null).items()).isEmpty();
    }
  }

  /** Starts the next slot, and waits until the queue has applied that. */
  void nextSlot() {
    publisher.nextSlot();
    await().atMost(TIMEOUT).until(() -> store.openSlot().slot(), publisher.slot()::equals);
  }

  XtId submitted(int wallet) {
    var xt = new Wallet(wallet).xt(A, B);
    submit(xt);
    return xt.id();
  }

  void submit(XtRequest xt) {
    assertQueued(client, xt);
  }

  /** Cancels an xT that is not offered. */
  void cancel(XtId xt) {
    assertThat(client.xts().cancelAsOperator(xt).status()).isEqualTo(CANCELLED);
  }

  /** The xT goes into a superblock. */
  void settle(XtId xt) {
    publisher.commitAll(List.of(xt));
    publisher.makeBlocks();
    // Verdicts come by another topic, so the end of the slot could overtake them.
    awaitStatus(xt, INCLUDED);
    publisher.nextSlot();
    awaitStatus(xt, SETTLED);
  }

  void awaitOffer(XtId xt) {
    publisher.awaitOffer(xt);
  }

  /** Waits until a solo simulation has aborted the xT. */
  void awaitAbort(XtId xt) {
    publisher.passTimeUntil(() -> client.xts().get(xt).status() == StatusName.ABORTED);
  }

  /** Returns a wallet whose reputation covers ten xTs. */
  Wallet trusted(int number) {
    var wallet = new Wallet(number);
    settleFor(assertQueued(client, wallet.xt(A, B)), 1_000_000);
    return wallet;
  }

  /** The xT uses this much gas on each rollup, and goes into a superblock. */
  void settleFor(XtId xt, long gas) {
    publisher.awaitStart(xt);
    publisher.hasUsed(xt, gas);
    settle(xt);
  }

  /** Lets these xTs of trusted wallets gather behind a running one, so one plan takes them all. */
  void submitTogether(int otherWallet, XtRequest... xts) {
    var running = submitted(otherWallet);
    publisher.awaitStart(running);
    for (var xt : xts) {
      submit(xt);
    }
    var ids = Stream.of(xts).map(XtRequest::id).toList();
    publisher.passTimeUntil(() -> marked().containsAll(ids));
    publisher.votesFor(running);
  }

  /** Returns when the leader has taken a new step. The clock stands still, so no tick comes. */
  void awaitStep(int otherWallet) {
    var xt = submitted(otherWallet);
    await().atMost(TIMEOUT).until(() -> marked().contains(xt));
  }

  private List<XtId> marked() {
    return offers.offered(publisher.slot()).map(xt -> xt.request().id()).toStream().toList();
  }

  void awaitStatus(XtId xt, StatusName status) {
    QueueAssertions.awaitStatus(client, xt, status);
  }

  /** A measurement's value; -1 where there is none. */
  double metric(String name, String tag) {
    return service.metric(name, tag).orElse(-1);
  }

  /** Moves the next check of all xTs that are held back beyond the end of the test. */
  void deferChecks() throws SQLException {
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = connection.createStatement()) {
      statement.execute(
          "UPDATE xt_queue_service.xt SET check_at = check_at + '1 hour' WHERE covered IS NULL");
    }
  }

  /** Returns the wallet's reputation in gas, without what its xTs have staked. */
  long reputationOf(Wallet wallet) throws SQLException {
    var sql = "SELECT coalesce(sum(gas), 0) FROM xt_queue_service.reputation WHERE signer = ?";
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var query = connection.prepareStatement(sql)) {
      query.setBytes(1, wallet.address().bytes().toArray());
      try (var rows = query.executeQuery()) {
        assertThat(rows.next()).isTrue();
        return rows.getLong(1);
      }
    }
  }
}
