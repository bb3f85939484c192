package network.superblock.service.http;

import reactor.core.publisher.Flux;

/**
 * Stores server-sent events. They must become visible in the order of their ids, or a client would
 * skip a late one.
 */
@FunctionalInterface
public interface EventHistory<T> {

  /**
   * Returns up to {@code limit} server-sent events after {@code id} (0 for the start), in order.
   *
   * @return may fail with a {@link ProblemException} if the events have been pruned
   */
  Flux<StreamEvent<T>> after(long id, int limit);
}
