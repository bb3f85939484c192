package network.superblock.superblock.postgres;

import java.time.InstantSource;
import java.util.Optional;
import network.superblock.api.superblock.SuperblockReport.RollupBlock;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.DamagedSuperblockException;
import network.superblock.superblock.SuperblockFault;
import network.superblock.superblock.check.StoredSuperblock;
import org.springframework.core.convert.ConversionException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Loads published superblocks for re-verification, and stores the results. */
@Component
public final class AuditStore {

  /** The result of loading a superblock. */
  public sealed interface Lookup {

    /**
     * There is nothing to verify: no superblock with the requested number is on L1 or marked as
     * faulty.
     */
    record Nothing() implements Lookup {}

    /**
     * A superblock to verify: one that is on L1, or one that failed an earlier verification and has
     * since been reorged out of L1.
     */
    record Found(StoredSuperblock superblock, boolean onL1) implements Lookup {}

    /** The superblock's database rows are corrupt. */
    record Damaged(String reason) implements Lookup {}
  }

  private final SuperblockRepository superblocks;
  private final SuperblockQueries queries;
  private final LeaderTransactions transactions;
  private final InstantSource clock;

  AuditStore(
      SuperblockRepository superblocks,
      SuperblockQueries queries,
      LeaderTransactions transactions,
      InstantSource clock) {
    this.superblocks = superblocks;
    this.queries = queries;
    this.transactions = transactions;
    this.clock = clock;
  }

  public Mono<Lookup> find(SuperblockNumber number) {
    return superblocks
        .validWithSlotEnd(number)
        .filter(row -> row.isOnL1() || row.fault() != null)
        .<Lookup>flatMap(row -> load(row).map(whole -> new Lookup.Found(whole, row.isOnL1())))
        .defaultIfEmpty(new Lookup.Nothing())
        .onErrorMap(ConversionException.class, e -> new DamagedSuperblockException(number, e))
        .onErrorResume(
            DamagedSuperblockException.class, e -> Mono.just(new Lookup.Damaged(e.reason())));
  }

  /**
   * Finds the first superblock above the given number that failed verification and has not been
   * rolled back.
   */
  public Mono<SuperblockFault> faultAbove(SuperblockNumber number) {
    return superblocks.faultAbove(number);
  }

  /** Lists the superblocks that L1 has included or finalized since they were last verified. */
  public Flux<SuperblockNumber> unverified(int limit) {
    return superblocks.unverified(limit).map(SuperblockRow::number);
  }

  /** Stores a superblock's verification result. Returns true if the result has changed. */
  public Mono<Boolean> verified(Lease lease, SuperblockNumber number, Optional<String> fault) {
    return superblocks
        .valid(number)
        .flatMap(row -> {
          var differs = !Optional.ofNullable(row.fault()).equals(fault);
          if (!differs && !row.unverified()) {
            return Mono.just(false);
          }
          return transactions
              .write(
                  lease, superblocks.markVerified(row.slot(), fault.orElse(null), clock.instant()))
              .thenReturn(differs);
        });
  }

  private Mono<StoredSuperblock> load(SuperblockRow row) {
    var xts = queries.xtsOf(row.slot()).map(SuperblockQueries.IncludedXt::xtId).collectList();
    return queries
        .blocksOf(row.slot())
        .collectList()
        .map(RollupBlock::byChain)
        .zipWith(
            xts,
            (blocks, ids) ->
                new StoredSuperblock(row.header(), row.ref().hash(), row.closed(), blocks, ids));
  }
}
