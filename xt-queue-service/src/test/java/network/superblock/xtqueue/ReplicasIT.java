package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.testkit.ProblemAssertions.ifFound;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertKnown;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.QueueAssertions.awaitStatus;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.UnsignedXt.UnsignedCall;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.CallerName;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.domain.scheduler.Backlog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

/** Two replicas on one queue, and what becomes of it when the leading one goes in mid-slot. */
@Timeout(240)
@Tag("acceptance")
class ReplicasIT {

  @AutoClose private final TestNetwork network = TestNetwork.start();
  private final ManualRegistry registry = new ManualRegistry();

  /** One history: each part needs what the part before has left. */
  @Test
  void shareTheWorkAndLoseNothing() {
    var first = registry.queue(network, "first").start();
    var one = clientOf(first);
    await().atMost(TIMEOUT).until(() -> leads(one));
    var second = registry.queue(network, "second").start();
    var other = clientOf(second);
    try (var publisher = new TestPublisher(network)) {
      bothAdmitAndOneOffers(publisher, one, other);
      aSubmissionWaitsAtTheOther(publisher, RunningService.of(second).raw());
      theOtherRefusesWhileTheLeaderReportsAnOverload(publisher, first, second);
      aRelayerPreparesSignedRequestsWhileQuotesAreRefused(publisher, first, other);
      var waiting = offersAreOpenWhenTheLeaderStops(publisher, first, one, other);
      theOtherTakesOver(publisher, other, waiting);
      var left = offersAreOpenWhenTheLastOneStops(publisher, second, other);
      var third = registry.queue(network, "third").start();
      var last = clientOf(third);
      publisher.commitAll(left);
      publisher.makeBlocks();
      for (var xt : left) {
        awaitStatus(last, xt, INCLUDED);
        assertThat(publisher.startsOf(xt)).isEqualTo(1);
      }
    }
  }

  private static void bothAdmitAndOneOffers(
      TestPublisher publisher, SuperblockClient one, SuperblockClient other) {
    var here = new Wallet(31).xt(A, B);
    var there = new Wallet(32).xt(A, B);
    assertQueued(one, here);
    assertQueued(other, there);
    assertKnown(other, here);
    assertThat(leads(other)).isFalse();
    publisher.commitAll(List.of(here.id(), there.id()));
    publisher.makeBlocks();
    for (var client : List.of(one, other)) {
      for (var xt : List.of(here, there)) {
        awaitStatus(client, xt.id(), INCLUDED);
      }
    }
    assertThat(publisher.startsOf(here.id())).isEqualTo(1);
    assertThat(publisher.startsOf(there.id())).isEqualTo(1);
  }

  private static void aSubmissionWaitsAtTheOther(TestPublisher publisher, RawHttp other) {
    var xt = new Wallet(37).xt(A, B);
    var body = ApiJson.MAPPER.writeValueAsString(XtSubmission.of(xt));
    var waiting =
        CompletableFuture.supplyAsync(() -> other.post("/api/v1/xts?wait=COMMITTED", body));
    publisher.commitAll(List.of(xt.id()));

    var first = waiting.join();
    assertThat(first.status()).isEqualTo(202);
    assertThat(first.json().get("status").asString()).isEqualTo("COMMITTED");
    assertThat(first.json().findValuesAsString("event"))
        .containsExactly("QUEUED", "STARTED", "COMMITTED");
    var again = other.post("/api/v1/xts?wait=COMMITTED", body);
    assertThat(again.status()).isEqualTo(200);
    assertThat(again.json()).isEqualTo(first.json());
    assertThat(other.post("/api/v1/xts?wait=soon", body).status()).isEqualTo(400);
    publisher.makeBlocks();
  }

  private void theOtherRefusesWhileTheLeaderReportsAnOverload(
      TestPublisher publisher,
      ConfigurableApplicationContext leading,
      ConfigurableApplicationContext following) {
    var other = clientOf(following);
    var group = new TreeSet<>(List.of(A, C));
    var backlog = new Backlog(group, 1, Map.of(new CallerName.IpAddress("127.0.0.1"), 4));
    var held = new Wallet(33).xt(A, C);
    var late = XtSubmission.of(new Wallet(34).xt(A, C));
    var user = new Wallet(35).address();
    var calls = UnsignedXt.of(A, UnsignedCall.of(user, user, Bytes.EMPTY));
    assertQueued(other, held);

    publisher.passTimeUntil(() -> {
      network.clock().advance(Duration.ofMillis(200));
      var overload = new Overload(network.clock().instant(), group, List.of(backlog));
      leading.getBean(SharedOverload.class).publish(overload);
      return isOverloaded(() -> other.xts().simulate(late));
    });

    assertThat(isOverloaded(() -> other.xts().prepare(calls))).isTrue();
    for (var refusals = 0; refusals < 30; refusals++) {
      assertThatThrownBy(() -> other.xts().submit(late))
          .isInstanceOfSatisfying(
              ApiException.Refused.class,
              refusal -> {
                assertThat(refusal.is("overloaded")).isTrue();
                assertThat(refusal.retryAfter()).hasSeconds(1);
              });
    }
    assertKnown(other, held);
    assertThat(other.xts().simulate(XtSubmission.of(new Wallet(36).xt(A, B))).wouldCommit())
        .isTrue();
    // The refusal precedes the check of the binding, which needs the signatures.
    var unbound = new XtSubmission(List.of(late.transactions().getFirst(), legOn(C, held)));
    assertThat(isOverloaded(() -> other.xts().submit(unbound))).isTrue();
    var posing = new XtSubmission(List.of(legOn(A, held), late.transactions().getLast()));
    assertThatThrownBy(() -> other.xts().submit(posing))
        .isInstanceOfSatisfying(
            ApiException.Refused.class, refusal -> assertThat(refusal.is("unbound")).isTrue());
    network.clock().advance(Duration.ofSeconds(3));
    assertThat(other.xts().submit(late).getStatusCode().value()).isEqualTo(202);
  }

  private void aRelayerPreparesSignedRequestsWhileQuotesAreRefused(
      TestPublisher publisher, ConfigurableApplicationContext leading, SuperblockClient other) {
    var group = new TreeSet<>(List.of(A, C));
    var backlog = new Backlog(group, 3, Map.of(new CallerName.IpAddress("127.0.0.1"), 4));
    var user = new Wallet(35).address();
    var calls = UnsignedXt.of(A, UnsignedCall.of(user, user, Bytes.EMPTY));
    var stranger = other.xts();
    var relayer = other.withApiKey("relayer").xts();

    publisher.passTimeUntil(() -> {
      network.clock().advance(Duration.ofMillis(200));
      var overload = new Overload(network.clock().instant(), group, List.of(backlog));
      leading.getBean(SharedOverload.class).publish(overload);
      return isOverloaded(() -> relayer.prepareFor("192.0.2.1", true, calls));
    });

    assertThat(isOverloaded(() -> relayer.prepareSignedFor("192.0.2.1", true, calls))).isFalse();
    assertThat(isOverloaded(() -> stranger.prepareSignedFor("192.0.2.1", true, calls))).isTrue();
    network.clock().advance(Duration.ofSeconds(3));
  }

  private static XtSubmission.SubmittedLeg legOn(ChainId chain, XtRequest xt) {
    return new XtSubmission.SubmittedLeg(chain, xt.transactionsOn(chain));
  }

  private static boolean isOverloaded(Runnable call) {
    try {
      call.run();
      return false;
    } catch (ApiException.Refused e) {
      return e.is("overloaded") && e.problem().status() == 503 && e.retryAfter().isPositive();
    }
  }

  private static List<XtId> offersAreOpenWhenTheLeaderStops(
      TestPublisher publisher,
      ConfigurableApplicationContext leading,
      SuperblockClient one,
      SuperblockClient other) {
    var xts = IntStream.range(41, 45).mapToObj(number -> new Wallet(number).xt(A, B)).toList();
    for (var xt : xts) {
      assertQueued(one, xt);
    }
    var ids = xts.stream().map(XtRequest::id).toList();
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          publisher.takeOffers();
          return ids.stream().anyMatch(xt -> publisher.startsOf(xt) > 0);
        });
    leading.close();
    await().atMost(TIMEOUT).until(() -> leads(other));
    return ids;
  }

  /** Nobody is left in the middle of a slot. */
  private static List<XtId> offersAreOpenWhenTheLastOneStops(
      TestPublisher publisher, ConfigurableApplicationContext last, SuperblockClient client) {
    var xts = List.of(new Wallet(46).xt(A, B), new Wallet(47).xt(A, B));
    for (var xt : xts) {
      assertQueued(client, xt);
    }
    var ids = xts.stream().map(XtRequest::id).toList();
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          publisher.takeOffers();
          return ids.stream().anyMatch(publisher.offered()::contains);
        });
    last.close();
    return ids;
  }

  private static void theOtherTakesOver(
      TestPublisher publisher, SuperblockClient other, List<XtId> waiting) {
    publisher.commitAll(waiting);
    publisher.makeBlocks();
    for (var xt : waiting) {
      awaitStatus(other, xt, INCLUDED);
      assertThat(publisher.startsOf(xt)).isEqualTo(1);
      assertThat(timeline(other, xt)).isEqualTo("QUEUED STARTED COMMITTED INCLUDED");
    }
  }

  private static boolean leads(SuperblockClient client) {
    return ifFound(() -> client.actuator().metric("superblock.queue.leads").value() == 1)
        .orElse(false);
  }

  /** Waits until the replica is ready. */
  private static SuperblockClient clientOf(ConfigurableApplicationContext replica) {
    var service = RunningService.of(replica);
    service.awaitReady();
    return service.client();
  }
}
