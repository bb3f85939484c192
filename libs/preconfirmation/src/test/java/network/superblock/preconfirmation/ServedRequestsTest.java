package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.txList;
import static network.superblock.preconfirmation.TestNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkEvent.RequestServed;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.Faults;
import network.superblock.preconfirmation.storage.Faults.Fate;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each request of a peer leaves a span, an event and a count. */
@Timeout(120)
class ServedRequestsTest {

  private final AtomicBoolean isStorageAway = new AtomicBoolean();
  private final TestNode a = TestNode.start(TestNode.config(), storage());
  private final TestNode b = TestNode.start().connect(a);

  @AfterEach
  void stop() {
    a.close();
    b.close();
  }

  @Test
  void tellWhoAskedForWhatAndWhatBecameOfIt() {
    a.sdk().publish(chain(1).getFirst(), txList(1)).join();
    b.sdk().requestHead(a.id()).join();
    b.sdk().requestCommitments(a.id(), new CommitmentsRequest(UInt256.of(1), 10)).join();
    b.sdk().requestTxList(a.id(), txList(1).hash()).join();
    var listBytes = txList(1).encode().size();
    expect(
        new Served(b.id(), "get_head", SdkEvent.RequestOutcome.SERVED, PreconfHead.SIZE),
        new Served(b.id(), "get_commitments_by_number", SdkEvent.RequestOutcome.SERVED, 4 + 382),
        new Served(b.id(), "get_raw_txlist", SdkEvent.RequestOutcome.SERVED, listBytes));

    var protocol = a.sdk().config().protocols().txList();
    var _ =
        b.node()
            .host()
            .request(a.id(), protocol, ByteString.copyFromUtf8("no hash"))
            .toCompletableFuture()
            .join();
    expect(new Served(b.id(), "get_raw_txlist", SdkEvent.RequestOutcome.MALFORMED, 0));
    assertThat(a.node().peers().getFirst().conduct()).as("it is at fault").isNegative();

    isStorageAway.set(true);
    assertThatThrownBy(() -> b.sdk().requestHead(a.id()).join())
        .hasCauseInstanceOf(SdkException.Network.class);
    expect(new Served(b.id(), "get_head", SdkEvent.RequestOutcome.FAILED, 0));
  }

  private PreconfirmationStorage storage() {
    var faults =
        Faults.at((_, operation) ->
            isStorageAway.get() && operation.equals("head") ? Fate.NOT_DONE : Fate.WELL);
    return faults.in(new MemoryStorage(TestNode.config().caches()));
  }

  private void expect(Served... requests) {
    for (var request : requests) {
      var span =
          Map.of(
              "peer",
              request.peer().toString(),
              "protocol",
              request.protocol(),
              "outcome",
              label(request.outcome()),
              "bytes",
              "" + request.bytes());
      eventually("the span " + span, () -> a.metrics().spans("p2p.request").contains(span));
      var event = new RequestServed(request.peer(), request.protocol(), request.outcome());
      eventually("the event " + event, () -> a.events(RequestServed.class).contains(event));
      var labels = List.of("protocol", request.protocol(), "outcome", label(request.outcome()));
      assertThat(a.metrics().value(SdkMetrics.REQUESTS, labels.toArray(String[]::new)))
          .isPositive();
    }
  }

  private static String label(SdkEvent.RequestOutcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  private record Served(PeerId peer, String protocol, SdkEvent.RequestOutcome outcome, int bytes) {}
}
