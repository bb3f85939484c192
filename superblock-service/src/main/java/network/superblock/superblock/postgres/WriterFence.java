package network.superblock.superblock.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.service.postgres.TopicPositions;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Lets only the process that started last write, because two would send from one L1 account. Its
 * lock also orders all writes, so events become visible in the order of their ids.
 */
@Component
public final class WriterFence {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TopicPositions positions;
  private final TransactionalOperator transactions;
  private volatile TopicPositions.@Nullable Lease lease;
  private volatile Runnable afterWrite = () -> {};

  WriterFence(TopicPositions positions, TransactionalOperator transactions) {
    this.positions = positions;
    this.transactions = transactions;
  }

  /** Takes over from the previous process, and returns its place in the slot topic. */
  public Mono<SlotLogPosition> claim() {
    return positions
        .takeOver("slots")
        .timeout(TIMEOUT)
        .doOnNext(taken -> lease = taken)
        .map(taken -> taken.position().slot());
  }

  /** The listener also runs after a failed write, whose commit may have succeeded. */
  public void afterEachWrite(Runnable listener) {
    afterWrite = listener;
  }

  /** Runs a transaction, which fails if another process has taken over. */
  <T> Mono<T> write(Mono<T> work) {
    var locked = positions.lock(requireNonNull(lease)).then(work);
    return transactions.transactional(locked).timeout(TIMEOUT).doOnTerminate(afterWrite);
  }

  Mono<Void> savePlace(SlotLogPosition place) {
    return positions
        .save(requireNonNull(lease), new LogPosition(place, InputOffsets.NONE))
        .timeout(TIMEOUT);
  }
}
