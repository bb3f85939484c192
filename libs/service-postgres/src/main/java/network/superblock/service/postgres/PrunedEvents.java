package network.superblock.service.postgres;

import network.superblock.service.http.EventHistory;
import network.superblock.service.http.ProblemType;
import reactor.core.publisher.Mono;

/** Serves an event stream from a table whose oldest rows are deleted. */
public final class PrunedEvents {

  private PrunedEvents() {}

  /**
   * Refuses a client that would miss deleted events. The id 0 asks for the oldest events that
   * remain.
   *
   * @param lastPruned reads the highest id that was deleted
   */
  public static <T> EventHistory<T> guard(Mono<Long> lastPruned, EventHistory<T> table) {
    // Check after the read, to detect events that were pruned during it.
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
