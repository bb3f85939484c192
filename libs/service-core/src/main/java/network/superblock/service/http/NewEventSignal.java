package network.superblock.service.http;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Notifies event streams of new events in their history. Thread-safe. */
public final class NewEventSignal {

  private final Sinks.Many<Boolean> sink = Sinks.many().multicast().directBestEffort();

  /**
   * Wakes the streams, and never blocks. Call it once {@link EventHistory#after} can find the
   * event.
   */
  public void signal() {
    // Retry on contention: a concurrent signal may be handled before this event is visible.
    while (sink.tryEmitNext(true) == Sinks.EmitResult.FAIL_NON_SERIALIZED) {
      Thread.onSpinWait();
    }
  }

  Flux<?> ticks() {
    return sink.asFlux().onBackpressureLatest();
  }
}
