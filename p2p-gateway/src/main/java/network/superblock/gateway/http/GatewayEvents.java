package network.superblock.gateway.http;

import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.api.gateway.CommitmentView;
import network.superblock.api.gateway.GatewayEvent;
import network.superblock.ethereum.ChainId;
import network.superblock.gateway.GatewayNode;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.http.RecentEvents;
import network.superblock.service.http.StreamEvent;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Buffers the gateway's recent gossip events of all chains for server-sent event streams. */
@Component
final class GatewayEvents {

  private static final int KEPT = 4_096;

  private final RecentEvents<GatewayEvent> recent = new RecentEvents<>(KEPT);
  private final NewEventSignal signal = new NewEventSignal();
  private final AtomicLong last;

  // Seeds SSE event ids from the clock, since a client may resume with an id from before a restart.
  GatewayEvents(GatewayNode gateway, InstantSource clock) {
    this.last = new AtomicLong(clock.millis() * 1000);
    gateway.listen(this::add);
  }

  RecentEvents<GatewayEvent> recent() {
    return recent;
  }

  NewEventSignal signal() {
    return signal;
  }

  private synchronized void add(ChainId chain, SdkEvent event) {
    // Emit no SSE event for requests served to libp2p peers, who could flood the event buffer.
    if (event instanceof SdkEvent.RequestServed) {
      return;
    }
    var type = event.getClass().getSimpleName();
    var payload = new GatewayEvent(chain, commitmentOf(event), text(event));
    recent.add(new StreamEvent<>(last.incrementAndGet(), type, payload));
    signal.signal();
  }

  private static String text(SdkEvent event) {
    return switch (event) {
      case SdkEvent.CommitmentAccepted e -> "accepted a commitment, origin " + e.origin();
      case SdkEvent.TxListAccepted e ->
          "accepted the transaction list %s of size %d, origin %s"
              .formatted(e.hash(), e.size(), e.origin());
      case SdkEvent.CommitmentPending e -> "a commitment waits: " + e.reason();
      case SdkEvent.Refused e -> "refused a message of peer %s: %s".formatted(e.peer(), e.reason());
      case SdkEvent.EquivocationFound _ -> "a signer preconfirmed two blocks at one height";
      case SdkEvent.HeadChanged e -> "the head is block " + e.head().blockNumber().value();
      case SdkEvent.SyncChanged e -> e.status().text();
      case SdkEvent.GapFound e ->
          "peers claim block %s, but none serves the block after %s"
              .formatted(e.remote().value(), e.local().value());
      case SdkEvent.ReorgNoticed e ->
          "L1 reorganised, which affects blocks from " + e.from().value();
      case SdkEvent.RequestServed e -> "peer %s requested %s".formatted(e.peer(), e.protocol());
      case SdkEvent.PeerBanned e -> "banned peer " + e.peer();
      case SdkEvent.EventsMissed e -> "missed %d events".formatted(e.count());
    };
  }

  private static @Nullable CommitmentView commitmentOf(SdkEvent event) {
    if (event instanceof SdkEvent.CommitmentAccepted e) {
      return CommitmentViews.of(e.commitment());
    }
    if (event instanceof SdkEvent.CommitmentPending e) {
      return CommitmentViews.of(e.commitment());
    }
    return null;
  }
}
