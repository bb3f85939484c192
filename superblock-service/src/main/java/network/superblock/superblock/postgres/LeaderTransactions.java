package network.superblock.superblock.postgres;

import java.time.Duration;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.service.postgres.TopicPositions.Lease;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

/**
 * Runs database writes only while this replica holds the leader lease, so that two replicas never
 * send from one L1 account. The lease's lock also serializes writes, so stored events become
 * visible in id order.
 */
@Component
final class LeaderTransactions {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final TopicPositions positions;
  private final TransactionalOperator transactions;

  LeaderTransactions(TopicPositions positions, TransactionalOperator transactions) {
    this.positions = positions;
    this.transactions = transactions;
  }

  Mono<Lease> takeOver() {
    return positions.takeOver("slots").timeout(TIMEOUT);
  }

  /** Runs a database transaction, which fails if another replica has become the leader. */
  <T> Mono<T> write(Lease lease, Mono<T> work) {
    return transactions.transactional(positions.lock(lease).then(work)).timeout(TIMEOUT);
  }

  Mono<Void> savePosition(Lease lease, SlotLogPosition position) {
    return positions.save(lease, new LogPosition(position, InputOffsets.NONE)).timeout(TIMEOUT);
  }
}
