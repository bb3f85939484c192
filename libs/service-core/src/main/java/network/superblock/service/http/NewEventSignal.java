package network.superblock.service.http;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Notifies server-sent event streams that new events were stored. Thread-safe. */
public final class NewEventSignal {

  private final Sinks.Many<Boolean> sink = Sinks.many().multicast().directBestEffort();

  /**
   * Wakes the event streams to send a new event, without blocking. Call it only once the event is
   * stored and visible to {@link EventHistory#after}.
   */
  public void signal() {
    // Retry if another thread is signalling at the same time. Relying on its signal could wake the
    // event streams before this thread's event is visible.
    while (sink.tryEmitNext(true) == Sinks.EmitResult.FAIL_NON_SERIALIZED) {
      Thread.onSpinWait();
    }
  }

  Flux<?> ticks() {
    return sink.asFlux().onBackpressureLatest();
  }
}
