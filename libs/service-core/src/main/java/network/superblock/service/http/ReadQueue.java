package network.superblock.service.http;

import java.util.concurrent.Callable;
import reactor.core.publisher.Mono;

/**
 * Runs an event stream's database reads within its caller's share. The stream finds it in the
 * Reactor context of its request.
 */
public interface ReadQueue {

  /** How many public reads run at once. Each has a database connection. */
  int CONCURRENCY = 4;

  /** Queues a blocking read. Fails with a {@link ProblemException} if its turn does not come. */
  <T> Mono<T> run(Callable<T> read);
}
