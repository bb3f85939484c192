package network.superblock.service.http;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import reactor.core.publisher.Flux;

/**
 * Buffers the latest server-sent events in memory. A client that requests older ones gets an error,
 * so that it knows that it missed some. Thread-safe.
 */
public final class RecentEvents<T> implements EventHistory<T> {

  private final int capacity;
  private final Deque<StreamEvent<T>> events = new ArrayDeque<>();
  private long forgotten;

  public RecentEvents(int capacity) {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be positive: " + capacity);
    }
    this.capacity = capacity;
  }

  /**
   * Buffers a server-sent event, evicting the oldest if the buffer is full.
   *
   * @throws IllegalArgumentException if the event's id is not above the last one's
   */
  public synchronized void add(StreamEvent<T> event) {
    if (event.id() <= lastId()) {
      throw new IllegalArgumentException("event ids must grow: " + event.id());
    }
    if (events.size() == capacity) {
      forgotten = events.removeFirst().id();
    }
    events.addLast(event);
  }

  /** Returns the newest server-sent event's id, or 0. Streams of only new events start there. */
  public synchronized long lastId() {
    return events.isEmpty() ? forgotten : events.getLast().id();
  }

  @Override
  public Flux<StreamEvent<T>> after(long id, int limit) {
    return Flux.defer(() -> Flux.fromIterable(read(id, limit)));
  }

  private synchronized List<StreamEvent<T>> read(long id, int limit) {
    // An SSE client that resumes from id 0 is never rejected: it gets the oldest retained events.
    if (id != 0 && id < forgotten) {
      throw ProblemType.EVENTS_GONE.exception(
          "Events up to " + forgotten + " are not kept; connect without Last-Event-ID");
    }
    return events.stream().filter(event -> event.id() > id).limit(limit).toList();
  }
}
