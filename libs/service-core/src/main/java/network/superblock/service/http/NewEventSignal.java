package network.superblock.service.http;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Tells event streams that there is something new in their history. Safe for many threads. */
public final class NewEventSignal {

  private final Sinks.Many<Boolean> sink = Sinks.many().multicast().directBestEffort();

  /**
   * Wakes the streams, and never blocks. Call it once {@link EventHistory#after} can find the
   * event.
   */
  public void tell() {
    // A concurrent tick may be handled before this event is visible, so ours must not be lost.
    while (sink.tryEmitNext(true) == Sinks.EmitResult.FAIL_NON_SERIALIZED) {
      Thread.onSpinWait();
    }
  }

  Flux<?> ticks() {
    return sink.asFlux().onBackpressureLatest();
  }
}
