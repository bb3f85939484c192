package network.superblock.superblock.postgres;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import network.superblock.api.superblock.SuperblockEvent;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.EventType;
import network.superblock.superblock.domain.VoidSuperblock;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Turns stored superblock status changes into messages for Kafka's superblock topic. */
@Component
public final class AnnouncementOutbox {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** A Kafka message about a superblock's status, with the id of its event in the database. */
  public record Announcement(long id, ProtocolMessage message) {}

  private final SuperblockRepository superblocks;
  private final SettlementRepository settlement;
  private final LeaderTransactions transactions;
  private final SettledState genesis;

  AnnouncementOutbox(
      SuperblockRepository superblocks,
      SettlementRepository settlement,
      LeaderTransactions transactions,
      SettledState genesis) {
    this.superblocks = superblocks;
    this.settlement = settlement;
    this.transactions = transactions;
    this.genesis = genesis;
  }

  /** Lists the oldest superblock status messages that are not yet marked as written to Kafka. */
  public Flux<Announcement> unannounced(int limit) {
    // Fetch all rows first to free the connection: building a row's message may run another query.
    return settlement
        .unannounced(limit)
        .collectList()
        .flatMapIterable(events -> events)
        .concatMap(event -> message(event).map(message -> new Announcement(event.id(), message)))
        .timeout(TIMEOUT);
  }

  /** Marks all superblock status messages up to this id as written to Kafka. */
  public Mono<Void> announced(Lease lease, long id) {
    return transactions.write(lease, settlement.setAnnounced(id));
  }

  /** Returns how many bundles of void superblocks are not in this ledger or settled again yet. */
  public Mono<Long> countVoidBundles(Ledger ledger) {
    return superblocks
        .voidBundles()
        .map(all -> Math.max(0, all - ledger.rollBacks().returnedBundles()))
        .timeout(TIMEOUT);
  }

  /**
   * Returns the void xTs that the leader needs next; empty if none is left or its ledger is full.
   * Also notes how many it has taken, so that their superblocks can be pruned.
   *
   * @param ledger the ledger with which the newest slot opened
   */
  public Mono<SettlementEvent.VoidXts> voidXts(Lease lease, Ledger ledger, int maxXts) {
    var from = ledger.rollBacks().returnedBundles();
    var batch =
        superblocks
            .voidFrom(from, maxXts)
            .map(SuperblockRow::asVoid)
            .collectList()
            .flatMap(found -> Mono.justOrEmpty(VoidSuperblock.batch(from, found, maxXts)));
    return transactions.write(
        lease,
        settlement
            .setReturnedBundles(from)
            .then(VoidSuperblock.fitsAnotherBatch(ledger, maxXts) ? batch : Mono.empty()));
  }

  private Mono<ProtocolMessage> message(SuperblockEvent event) {
    var type = EventType.named(event.type());
    return switch (type) {
      case SENT, INCLUDED, FINALIZED, REORGED -> Mono.just(status(type, event));
      case ROLL_BACK_SEEN ->
          Mono.just(new SettlementEvent.RollBackSeen(requireNonNull(event.rollBack())));
      case ROLL_BACK_REORGED_OUT ->
          Mono.just(new SettlementEvent.RollBackReorgedOut(requireNonNull(event.rollBack())));
      case ROLL_BACK_FINALIZED ->
          lastValid(event)
              .map(state -> new RollBackFinalized(requireNonNull(event.rollBack()), state));
      case REBUILD_REQUESTED ->
          lastValid(event)
              .map(state ->
                  new SettlementEvent.RebuildRequested(requireNonNull(event.slot()), state));
      case QUEUED, REFUSED, MISMATCHED, ROLLED_BACK ->
          throw new IllegalStateException("this event is not announced: " + event);
    };
  }

  private static SuperblockStatus status(EventType type, SuperblockEvent event) {
    var number = requireNonNull(event.number());
    var hash = requireNonNull(event.hash());
    if (type == EventType.REORGED) {
      return new SuperblockStatus.Reorged(number, hash);
    }
    var slot = requireNonNull(event.slot());
    var transaction = requireNonNull(event.l1Transaction());
    if (type == EventType.SENT) {
      return new SuperblockStatus.Sent(number, hash, slot, transaction);
    }
    var block =
        new L1BlockRef(requireNonNull(event.l1BlockNumber()), requireNonNull(event.l1BlockHash()));
    return type == EventType.INCLUDED
        ? new SuperblockStatus.Included(number, hash, slot, transaction, block)
        : new SuperblockStatus.Finalized(number, hash, slot, transaction, block);
  }

  private Mono<SettledState> lastValid(SuperblockEvent event) {
    var number = requireNonNull(event.number());
    return number.equals(genesis.number())
        ? Mono.just(genesis)
        : superblocks
            .rollBackTarget(number, requireNonNull(event.hash()))
            .map(SuperblockRow::settledState)
            .single();
  }
}
