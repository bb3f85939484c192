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
    // Retry if another thread is waking the SSE streams at the same time, because that wakeup may
    // come too early for them to see this thread's new event.
    while (sink.tryEmitNext(true) == Sinks.EmitResult.FAIL_NON_SERIALIZED) {
      Thread.onSpinWait();
    }
  }

  Flux<?> ticks() {
    return sink.asFlux().onBackpressureLatest();
  }
}
