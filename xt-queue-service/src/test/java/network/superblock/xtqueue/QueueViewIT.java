package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertKnown;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.XtReport;
import network.superblock.client.SuperblockClient;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What users and operators see of the queue: lists, streams, measurements. */
@Timeout(240)
@Tag("acceptance")
class QueueViewIT {

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
  private final RawHttp raw = scene.service.raw();

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void whatComesTwiceIsKnown() {
    var xt = new Wallet(2).xt(A, C);
    assertQueued(client, xt);
    assertThat(assertKnown(client, xt)).isEqualTo(new StatusResponse(xt.id(), QUEUED));
    var protobuf = BodyPublishers.ofByteArray(MessageCodec.encodeXtRequest(xt).toArray());
    assertThat(raw.send("POST", "/api/v1/xts", "application/x-protobuf", protobuf).status())
        .isEqualTo(200);
    assertThat(timeline(client, xt.id())).isEqualTo("QUEUED");
    scene.cancel(xt.id());
    assertThat(assertKnown(client, xt).status()).isEqualTo(CANCELLED);
    assertThat(timeline(client, xt.id())).isEqualTo("QUEUED CANCELLED");
  }

  @Test
  void listsPageByCursor() {
    var wallet = new Wallet(12);
    var xts = List.of(wallet.xt(A, C), wallet.xt(A, C), wallet.xt(A, C));
    xts.forEach(xt -> scene.submit(xt));
    var first = client.xts().signedBy(wallet.address(), 2, null);
    assertThat(first.items()).map(XtReport::xtId).containsExactly(xts.get(2).id(), xts.get(1).id());
    var second = client.xts().signedBy(wallet.address(), 2, first.next());
    assertThat(second.items()).map(XtReport::xtId).containsExactly(xts.get(0).id());
    assertThat(second.next()).isNull();
    xts.forEach(xt -> scene.cancel(xt.id()));
  }

  @Test
  void aStreamThatComesBackMissesNothing() {
    var wallet = new Wallet(13);
    var first = wallet.xt(A, C);
    scene.submit(first);
    var events = "/api/v1/xts/" + first.id() + "/events";
    long seen;
    try (var stream = raw.events(events)) {
      var event = stream.next();
      assertThat(event.name()).isEqualTo("QUEUED");
      seen = event.id();
    }
    // While nobody listens.
    scene.cancel(first.id());
    var second = wallet.xt(A, C);
    scene.submit(second);
    try (var stream = raw.eventsAfter(events, seen);
        var all = raw.eventsAfter("/api/v1/xts/events", seen)) {
      assertThat(stream.next().name()).isEqualTo("CANCELLED");
      assertThatThrownBy(stream::next).hasMessage("the event stream has ended");
      assertThat(all.next().as(EventReport.class))
          .returns(CANCELLED, EventReport::status)
          .returns(first.id(), EventReport::xtId);
      assertThat(all.next().as(EventReport.class))
          .returns(QUEUED, EventReport::status)
          .returns(second.id(), EventReport::xtId);
      scene.cancel(second.id());
      assertThat(all.next().as(EventReport.class))
          .returns(CANCELLED, EventReport::status)
          .returns(second.id(), EventReport::xtId);
    }
  }

  @Test
  void isMeasured() {
    scene.submitted(14);
    assertThat(scene.metric("superblock_queue_admissions_total", "result=\"queued\"")).isPositive();
    await().atMost(TIMEOUT).until(() -> scene.metric("superblock_queue_leads", "") == 1);
    await().atMost(TIMEOUT).until(() -> scene.metric("superblock_queue_depth", "") > 0);
    await().atMost(TIMEOUT).until(() -> scene.metric("superblock_queue_oldest_seconds", "") >= 0);
    var steps = "superblock_inbox_step_seconds_count";
    await().atMost(TIMEOUT).until(() -> scene.metric(steps, "inbox=\"admission\"") > 0);
  }
}
