package network.superblock.service.postgres;

import network.superblock.service.http.EventHistory;
import network.superblock.service.http.ProblemType;
import reactor.core.publisher.Mono;

/** Serves server-sent events from a Postgres table whose oldest rows get pruned. */
public final class PrunedEvents {

  private PrunedEvents() {}

  /**
   * Wraps an event history so that a client gets an error instead of silently missing pruned
   * events. A client that resumes from id 0 gets the oldest remaining events.
   *
   * @param lastPruned reads the highest id that was deleted
   */
  public static <T> EventHistory<T> guard(Mono<Long> lastPruned, EventHistory<T> table) {
    // Check for pruned events after reading the table, to also detect pruning during the read.
    return (id, limit) ->
        table
            .after(id, limit)
            .collectList()
            .delayUntil(_ -> lastPruned.doOnNext(pruned -> requireKept(id, pruned)))
            .flatMapIterable(events -> events);
  }

  private static void requireKept(long id, long pruned) {
    if (id != 0 && id < pruned) {
      throw ProblemType.EVENTS_GONE.exception(
          "Events up to " + pruned + " are not all kept; connect without Last-Event-ID");
    }
  }
}
