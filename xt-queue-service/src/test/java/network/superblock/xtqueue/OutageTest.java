package network.superblock.xtqueue;

import static network.superblock.testkit.RunningService.assertUnavailable;
import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.protocol.XtId;
import network.superblock.testkit.CutLine;
import network.superblock.testkit.ManualPublisher;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the queue depends on is away, at its start and in the middle of a slot. */
@Tag("acceptance")
@Timeout(240)
class OutageTest {

  private static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "queue");

  /** One history: each part needs what the part before has left. */
  @Test
  void waitsAtItsStartAndLosesNothingInEachOutage() {
    try (var network = TestNetwork.startWithOwnBroker()) {
      Wallet.follow(network);
      var l1 =
          network.startL1(
              List.of(TestPublisher.SENDER, QUEUE, TestPublisher.STORE),
              Stream.of(A, B)
                  .map(chain ->
                      TestNetwork.rollup(
                          chain, ManualPublisher.anchorOf(chain), TestNetwork.MAILBOX))
                  .toList());
      var toL1 = network.lineTo(l1.url().getPort());
      var toPostgres = network.lineTo(network.database().port().number());
      network.stopBroker();
      try (var queue =
          network
              .service(XtQueueApplication.class, QUEUE)
              .withDatabase(toPostgres)
              .withL1(l1, toL1)
              .start()) {
        var client = new QueueClient(queue);
        var service = client.service();
        service.awaitAway("kafka", "postgres", "l1");
        assertUnavailable(client.submit(new Wallet(60).xt(A, B)).response());

        toPostgres.mend();
        network.startBroker();
        service.awaitThere("postgres");
        service.awaitThere("kafka");
        service.awaitAway("l1");
        assertUnavailable(client.submit(new Wallet(60).xt(A, B)).response());

        toL1.mend();
        service.awaitReady();
        // The queue looks at the halt switch again each second, but this test's clock stands still.
        await().atMost(PATIENCE).until(() -> client.text("/api/v1/admission").contains("OPEN"));
        try (var publisher = new TestPublisher(network)) {
          var running = taken(client, 61);
          publisher.awaitStart(running);
          var kept = withoutKafka(client, network);
          publisher.commitAll(List.of(running, kept));
          var late = withoutPostgres(client, toPostgres);
          publisher.commitAll(List.of(late));
          withoutL1(client, toL1);
          publisher.makeBlocks();
          for (var xt : List.of(running, kept, late)) {
            await().atMost(PATIENCE).until(() -> client.status(xt), "INCLUDED"::equals);
            assertThat(publisher.startsOf(xt)).isEqualTo(1);
          }
        }
      }
    }
  }

  /** What was taken meanwhile is offered when Kafka is back. */
  private static XtId withoutKafka(QueueClient client, TestNetwork network) {
    network.stopBroker();
    client.service().awaitAway("kafka");
    assertThat(client.service().isReady()).as("ready without Kafka").isTrue();
    var kept = taken(client, 62);
    assertThat(client.status(kept)).isEqualTo("QUEUED");
    network.startBroker();
    client.service().awaitThere("kafka");
    return kept;
  }

  /** Nothing is taken that is not durable. */
  private static XtId withoutPostgres(QueueClient client, CutLine toPostgres) {
    var before = taken(client, 63);
    toPostgres.cut();
    client.service().awaitAway("postgres");
    var refused = new Wallet(64).xt(A, B);
    assertUnavailable(client.submit(refused).response());
    assertUnavailable(client.service().get("/api/v1/xts/" + before));
    assertUnavailable(client.service().get("/api/v1/xts"));
    toPostgres.mend();
    client.service().awaitReady();
    assertThat(client.get("/api/v1/xts/" + refused.id()).status()).isEqualTo(404);
    return before;
  }

  /** Who takes part is known from before. */
  private static void withoutL1(QueueClient client, CutLine toL1) {
    toL1.cut();
    client.service().awaitAway("l1");
    client.service().awaitReady();
    taken(client, 65);
    toL1.mend();
    client.service().awaitThere("l1");
  }

  private static XtId taken(QueueClient client, int wallet) {
    var xt = new Wallet(wallet).xt(A, B);
    assertThat(client.submit(xt).status()).isEqualTo(202);
    return xt.id();
  }
}
