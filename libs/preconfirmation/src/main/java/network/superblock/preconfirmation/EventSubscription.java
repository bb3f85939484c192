package network.superblock.preconfirmation;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkException;

/** One subscriber's ordered event queue. On overflow it drops events and reports how many. */
public final class EventSubscription implements AutoCloseable {

  private final ArrayBlockingQueue<SdkEvent> events;
  private final AtomicLong missed = new AtomicLong();
  private final EventBus bus;
  private boolean closed;

  EventSubscription(int capacity, EventBus bus) {
    this.events = new ArrayBlockingQueue<>(capacity);
    this.bus = bus;
  }

  /**
   * Returns the next event, or nothing if none comes in time.
   *
   * @throws SdkException.Shutdown if the subscription or the node is closed and no event is left
   */
  public synchronized Optional<SdkEvent> nextEvent(Duration timeout) throws InterruptedException {
    var lost = missed.getAndSet(0);
    if (lost > 0) {
      return Optional.of(new SdkEvent.EventsMissed(lost));
    }
    var deadline = System.nanoTime() + timeout.toNanos();
    while (events.isEmpty() && !closed && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    if (events.isEmpty() && closed) {
      throw new SdkException.Shutdown();
    }
    return Optional.ofNullable(events.poll());
  }

  @Override
  public synchronized void close() {
    closed = true;
    bus.remove(this);
    notifyAll();
  }

  synchronized void offer(SdkEvent event) {
    if (!events.offer(event)) {
      missed.incrementAndGet();
    }
    notifyAll();
  }
}
