package network.superblock.preconfirmation;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import network.superblock.preconfirmation.api.SdkEvent;

/** Hands each event to every subscriber, without waiting for any. */
final class EventBus {

  private final int capacity;
  private final List<EventSubscription> subscriptions = new CopyOnWriteArrayList<>();
  private final List<Consumer<SdkEvent>> listeners = new CopyOnWriteArrayList<>();

  EventBus(int capacity) {
    this.capacity = capacity;
  }

  EventSubscription subscribe() {
    var subscription = new EventSubscription(capacity, this);
    subscriptions.add(subscription);
    return subscription;
  }

  /** Adds an event listener that is called synchronously, so it never misses an event. */
  void listen(Consumer<SdkEvent> quick) {
    listeners.add(quick);
  }

  void publish(SdkEvent event) {
    listeners.forEach(listener -> listener.accept(event));
    subscriptions.forEach(subscription -> subscription.offer(event));
  }

  void remove(EventSubscription subscription) {
    subscriptions.remove(subscription);
  }

  void close() {
    subscriptions.forEach(EventSubscription::close);
  }
}
