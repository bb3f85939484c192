package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.ProblemAssertions.assertUnavailable;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.QueueAssertions.awaitStatus;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.xt.XtSubmission;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.embedded.TcpProxy;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.slot.domain.ManualPublisher;
import network.superblock.testkit.ProblemAssertions;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestL1;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.simulation.XtSimulator.Timeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the queue depends on is away, at its start and in the middle of a slot. */
@Timeout(240)
@Tag("acceptance")
class OutageIT {

  private static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "queue");

  /** One history: each part needs what the part before has left. */
  @Test
  void waitsAtItsStartAndLosesNothingInEachOutage() {
    try (var network = TestNetwork.startWithOwnBroker()) {
      Wallet.follow(network);
      var l1 =
          network.startL1(
              List.of(TestPublisher.SENDER, QUEUE, TestPublisher.STORE),
              Stream.of(A, B).map(OutageIT::rollup).toList());
      var toL1 = network.proxyTo(l1.url().getPort());
      var toPostgres = network.proxyTo(network.database().port().number());
      network.stopBroker();
      try (var queue =
          network
              .service(XtQueueApplication.class, QUEUE)
              .withDatabase(toPostgres)
              .withL1(l1, toL1)
              .withBean(Timeouts.class, new Timeouts(TIMEOUT, TIMEOUT, TIMEOUT))
              .start()) {
        var service = RunningService.of(queue);
        service.awaitDown("kafka", "postgres", "l1");
        assertUnavailable(
            service.raw().post("/api/v1/xts", XtSubmission.of(new Wallet(60).xt(A, B))));

        toPostgres.heal();
        network.startBroker();
        service.awaitUp("postgres");
        service.awaitUp("kafka");
        service.awaitDown("l1");
        assertUnavailable(
            service.raw().post("/api/v1/xts", XtSubmission.of(new Wallet(60).xt(A, B))));

        toL1.heal();
        service.awaitReady();
        // The queue looks at the halt switch again each second, but this test's clock stands still.
        await()
            .atMost(TIMEOUT)
            .ignoreExceptionsMatching(ProblemAssertions::isUnavailable)
            .until(() -> service.client().xts().admission().traffic(), XtTraffic.OPEN::equals);
        try (var publisher = new TestPublisher(network)) {
          var running = taken(service, 61);
          publisher.awaitStart(running);
          var kept = withoutKafka(service, network);
          publisher.commitAll(List.of(running, kept));
          var late = withoutPostgres(service, toPostgres);
          publisher.commitAll(List.of(late));
          withoutL1(service, toL1);
          publisher.makeBlocks();
          for (var xt : List.of(running, kept, late)) {
            awaitStatus(service.client(), xt, INCLUDED);
            assertThat(publisher.startsOf(xt)).isEqualTo(1);
          }
        }
      }
    }
  }

  private static RegisteredRollup rollup(ChainId chain) {
    return new RegisteredRollup(
        chain,
        RollupKind.STANDALONE,
        TestL1.OWNER,
        ManualPublisher.anchorOf(chain),
        TestNetwork.keyOf(new Sender.Sequencer(chain)).address(),
        TestL1.OWNER,
        TestNetwork.MAILBOX,
        ManualRegistry.AGREEABLE.toString(),
        new Slot(1),
        true);
  }

  /** What was taken meanwhile is offered when Kafka is back. */
  private static XtId withoutKafka(RunningService service, TestNetwork network) {
    network.stopBroker();
    service.awaitDown("kafka");
    assertThat(service.isReady()).as("ready without Kafka").isTrue();
    var kept = taken(service, 62);
    assertThat(service.client().xts().get(kept).status()).isEqualTo(QUEUED);
    network.startBroker();
    service.awaitUp("kafka");
    return kept;
  }

  /** Nothing is taken that is not durable. */
  private static XtId withoutPostgres(RunningService service, TcpProxy toPostgres) {
    var before = taken(service, 63);
    toPostgres.cut();
    service.awaitDown("postgres");
    var refused = new Wallet(64).xt(A, B);
    assertUnavailable(service.raw().post("/api/v1/xts", XtSubmission.of(refused)));
    assertUnavailable(service.raw().get("/api/v1/xts/" + before));
    assertUnavailable(service.raw().get("/api/v1/xts"));
    toPostgres.heal();
    service.awaitReady();
    assertRefused(() -> service.client().xts().get(refused.id()), 404, "not-found");
    return before;
  }

  /** Who takes part is known from before. */
  private static void withoutL1(RunningService service, TcpProxy toL1) {
    toL1.cut();
    service.awaitDown("l1");
    service.awaitReady();
    taken(service, 65);
    toL1.heal();
    service.awaitUp("l1");
  }

  private static XtId taken(RunningService service, int wallet) {
    return assertQueued(service.client(), new Wallet(wallet).xt(A, B));
  }
}
