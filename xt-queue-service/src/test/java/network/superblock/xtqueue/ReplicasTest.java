package network.superblock.xtqueue;

import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.stream.IntStream;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

/** Two replicas on one queue, and what becomes of it when the leading one goes in mid-slot. */
@Timeout(240)
class ReplicasTest {

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final ManualRegistry registry = new ManualRegistry();

  /** One history: each part needs what the part before has left. */
  @Test
  void shareTheWorkAndLoseNothing() {
    var first = registry.queue(network, "first").start();
    var one = new QueueClient(first);
    one.awaitReady();
    await().atMost(PATIENCE).until(() -> leads(one));
    var second = registry.queue(network, "second").start();
    var other = new QueueClient(second);
    other.awaitReady();
    try (var publisher = new TestPublisher(network)) {
      bothAdmitAndOneOffers(publisher, one, other);
      var waiting = offersAreOpenWhenTheLeaderStops(publisher, first, one, other);
      theOtherTakesOver(publisher, other, waiting);
      var left = offersAreOpenWhenTheLastOneStops(publisher, second, other);
      var third = registry.queue(network, "third").start();
      var last = new QueueClient(third);
      last.awaitReady();
      publisher.commitAll(left);
      publisher.makeBlocks();
      for (var xt : left) {
        awaitStatus(last, xt, "INCLUDED");
        assertThat(publisher.startsOf(xt)).isEqualTo(1);
      }
    }
  }

  private static void bothAdmitAndOneOffers(
      TestPublisher publisher, QueueClient one, QueueClient other) {
    var here = new Wallet(31).xt(A, B);
    var there = new Wallet(32).xt(A, B);
    assertThat(one.submit(here).status()).isEqualTo(202);
    assertThat(other.submit(there).status()).isEqualTo(202);
    assertThat(other.submit(here).status()).isEqualTo(200);
    assertThat(leads(other)).isFalse();
    publisher.commitAll(List.of(here.id(), there.id()));
    publisher.makeBlocks();
    for (var client : List.of(one, other)) {
      for (var xt : List.of(here, there)) {
        awaitStatus(client, xt.id(), "INCLUDED");
      }
    }
    assertThat(publisher.startsOf(here.id())).isEqualTo(1);
    assertThat(publisher.startsOf(there.id())).isEqualTo(1);
  }

  private static List<XtId> offersAreOpenWhenTheLeaderStops(
      TestPublisher publisher,
      ConfigurableApplicationContext leading,
      QueueClient one,
      QueueClient other) {
    var xts = IntStream.range(41, 45).mapToObj(number -> new Wallet(number).xt(A, B)).toList();
    for (var xt : xts) {
      assertThat(one.submit(xt).status()).isEqualTo(202);
    }
    var ids = xts.stream().map(XtRequest::id).toList();
    await()
        .atMost(PATIENCE)
        .until(() -> {
          publisher.takeOffers();
          return ids.stream().anyMatch(xt -> publisher.startsOf(xt) > 0);
        });
    leading.close();
    await().atMost(PATIENCE).until(() -> leads(other));
    return ids;
  }

  /** Nobody is left in the middle of a slot. */
  private static List<XtId> offersAreOpenWhenTheLastOneStops(
      TestPublisher publisher, ConfigurableApplicationContext last, QueueClient client) {
    var xts = List.of(new Wallet(46).xt(A, B), new Wallet(47).xt(A, B));
    for (var xt : xts) {
      assertThat(client.submit(xt).status()).isEqualTo(202);
    }
    var ids = xts.stream().map(XtRequest::id).toList();
    await()
        .atMost(PATIENCE)
        .until(() -> {
          publisher.takeOffers();
          return publisher.offered().containsAll(ids);
        });
    last.close();
    return ids;
  }

  private static void theOtherTakesOver(
      TestPublisher publisher, QueueClient other, List<XtId> waiting) {
    publisher.commitAll(waiting);
    publisher.makeBlocks();
    for (var xt : waiting) {
      awaitStatus(other, xt, "INCLUDED");
      assertThat(publisher.startsOf(xt)).isEqualTo(1);
      assertThat(other.timeline(xt)).isEqualTo("QUEUED STARTED COMMITTED INCLUDED");
    }
  }

  private static boolean leads(QueueClient client) {
    return client
        .text("/actuator/prometheus")
        .lines()
        .anyMatch(line -> line.startsWith("superblock_queue_leads{") && line.endsWith(" 1.0"));
  }

  private static void awaitStatus(QueueClient client, XtId xt, String status) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(client.status(xt)).isEqualTo(status));
  }
}
