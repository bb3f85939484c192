package network.superblock.service.http;

import reactor.core.publisher.Flux;

/**
 * Stores a stream's events. They must become visible in the order of their ids, or a reader would
 * skip a late one.
 */
@FunctionalInterface
public interface EventHistory<T> {

  /**
   * Returns the events after {@code id}, ascending, at most {@code limit}; 0 asks for the first
   * ones.
   *
   * @return may fail with a {@link ProblemException} when they are not kept any more
   */
  Flux<StreamEvent<T>> after(long id, int limit);
}
