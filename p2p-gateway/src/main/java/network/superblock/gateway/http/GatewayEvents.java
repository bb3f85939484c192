package network.superblock.gateway.http;

import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.ethereum.ChainId;
import network.superblock.gateway.GatewayNode;
import network.superblock.preconfirmation.SdkEvent;
import network.superblock.service.http.NewEventSignal;
import network.superblock.service.http.RecentEvents;
import network.superblock.service.http.StreamEvent;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The last events of all chains, for streams. */
@Component
final class GatewayEvents {

  private static final int KEPT = 4_096;

  private final RecentEvents<GatewayEvent> recent = new RecentEvents<>(KEPT);
  private final NewEventSignal news = new NewEventSignal();
  private final AtomicLong last;

  // Ids keep growing after a restart, because a client may reconnect with an old one.
  GatewayEvents(GatewayNode gateway, InstantSource clock) {
    this.last = new AtomicLong(clock.millis() * 1000);
    gateway.listen(this::add);
  }

  RecentEvents<GatewayEvent> recent() {
    return recent;
  }

  NewEventSignal news() {
    return news;
  }

  private synchronized void add(ChainId chain, SdkEvent event) {
    // Peers could flood the buffer with these events.
    if (event instanceof SdkEvent.RequestServed) {
      return;
    }
    var type = event.getClass().getSimpleName();
    var told = new GatewayEvent(chain, commitmentOf(event), event.toString());
    recent.add(new StreamEvent<>(last.incrementAndGet(), type, told));
    news.tell();
  }

  private static @Nullable CommitmentView commitmentOf(SdkEvent event) {
    if (event instanceof SdkEvent.CommitmentAccepted e) {
      return CommitmentView.of(e.commitment());
    }
    if (event instanceof SdkEvent.CommitmentPending e) {
      return CommitmentView.of(e.commitment());
    }
    return null;
  }
}
