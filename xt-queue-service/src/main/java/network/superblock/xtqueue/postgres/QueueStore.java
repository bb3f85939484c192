package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.LogPosition;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.protocol.queue.Inclusion;
import network.superblock.protocol.queue.OpenSlot;
import network.superblock.protocol.queue.RecordBatch;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.queue.SuperblockEntry;
import network.superblock.protocol.queue.XtEvent;
import network.superblock.protocol.queue.XtEventApplier;
import network.superblock.protocol.queue.XtLifecycle;
import network.superblock.protocol.queue.XtStatus;
import network.superblock.protocol.queue.XtTransition;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.admission.XtValidation.Passed;
import network.superblock.xtqueue.xt.XtReason;
import network.superblock.xtqueue.xt.XtStatusColumns;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Changes the status of xTs. Its transactions run one at a time over all replicas, so the limits
 * hold exactly and events become visible in the order of their ids.
 */
@Component
public final class QueueStore {

  /** One transaction expires or deletes at most this many xTs. */
  public static final int PORTION = 500;

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  // One fold may settle the xTs of several full slots.
  private static final Duration FOLD_TIMEOUT = Duration.ofMinutes(1);

  private final QueueRepository rows;
  private final TopicPositions positions;
  private final TransactionalOperator transactions;
  private final XtQueueProperties queue;
  private final XtLifecycle lifecycle;

  QueueStore(
      QueueRepository rows,
      TopicPositions positions,
      TransactionalOperator transactions,
      XtQueueProperties queue) {
    this.rows = rows;
    this.positions = positions;
    this.transactions = transactions;
    this.queue = queue;
    this.lifecycle = new XtLifecycle();
  }

  /** Admits a batch in one transaction, and returns the answers in the order of the requests. */
  public List<AdmissionResult> admit(List<Passed> requests) {
    var known = rows.known(JsonRows.of(requests, each -> each.binding().hash())).collectList();
    var signers = new JsonRows(requests.stream().flatMap(each -> each.signers().stream()).toList());
    var loads =
        rows.loads(signers, requests.getLast().receivedAt().minus(queue.abortMemory()))
            .collectList();
    var nonces = new JsonRows(requests.stream().flatMap(each -> each.nonces().stream()).toList());
    var ranks = rows.earlierRanks(nonces).collectList();
    var work =
        rows.lock()
            .flatMap(row ->
                Mono.zip(known, loads, ranks)
                    .map(found ->
                        new BatchAdmission(
                            queue.queueRules(),
                            row.paused(),
                            row.waiting(),
                            found.getT1(),
                            found.getT2(),
                            found.getT3())))
            .flatMap(batch -> {
              var answers = requests.stream().map(batch::admit).toList();
              return new JsonRows(batch.entered()).ifAny(rows::enter).then(Mono.just(answers));
            });
    return result(transactions.transactional(work));
  }

  /** Closes or opens the admission on all replicas. */
  public Mono<Void> pause(boolean paused, Instant now) {
    return rows.pause(paused, now).timeout(TIMEOUT);
  }

  /**
   * Withdraws an xT for good: no attempt follows the one that may be running. Returns its status
   * after that; empty if it is not known.
   */
  public Mono<StatusName> withdraw(XtId id, Instant now) {
    var work =
        rows.markWithdrawn(id)
            .flatMap(row ->
                apply(
                    List.of(row), new XtEvent.WithdrawalRequested(row.offeredSlot() != null), now));
    return locked(work).timeout(TIMEOUT).map(fold -> StatusName.of(fold.entry(id).status()));
  }

  public Lease takeOver() {
    return result(positions.takeOver("queue"));
  }

  public OpenSlot openSlot() {
    return result(rows.openSlot());
  }

  public boolean hasWaiting() {
    return result(rows.hasWaiting());
  }

  /** Stores the effects of a batch together with the position after it. */
  public XtEventApplier fold(Lease lease, RecordBatch batch, LogPosition after, Instant now) {
    var saveSlot =
        Mono.justOrEmpty(batch.openedSlot())
            .flatMap(open -> rows.saveOpenSlot(open.slot(), new JsonRows(open.chains())));
    var work =
        positions
            .save(lease, after)
            .then(load(batch))
            .delayUntil(fold -> save(fold.on(batch), now).then(saveSlot));
    return requireNonNull(locked(work).block(FOLD_TIMEOUT));
  }

  /** Ends a portion of the xTs that have waited too long and are not offered. */
  public List<XtTransition> expire(Instant now) {
    var expired = rows.lockExpired(now, PORTION).collectList();
    return result(locked(expired.flatMap(xts -> apply(xts, new XtEvent.ExpiryPassed(false), now))))
        .transitions();
  }

  /**
   * Deletes a portion of the xTs whose retention is over, and returns how many. It also stores the
   * position, which skipped records have moved since the last fold.
   */
  public int prune(Lease lease, LogPosition position, Instant now) {
    var before = now.minus(queue.retention());
    var rest = rows.pruneRest(before, now.minus(queue.abortMemory()));
    var work =
        rows.pruneXts(before, now, PORTION)
            .delayUntil(count -> count < PORTION ? rest : Mono.empty());
    return result(locked(positions.save(lease, position).then(work)));
  }

  private Mono<XtEventApplier> load(RecordBatch batch) {
    var instances = new JsonRows(batch.instances);
    var xts =
        Flux.concat(
            new JsonRows(batch.xts).ifAny(rows::withIds),
            new JsonRows(batch.inBlocks).ifAny(rows::inInstances),
            Flux.fromIterable(batch.onL1).concatMap(rows::inSuperblock));
    var superblocks = new JsonRows(batch.superblocks).ifAny(rows::superblocks);
    if (batch.openedSlot().isPresent()) {
      xts = xts.concatWith(rows.offered());
    }
    if (batch.lastValid() < Long.MAX_VALUE) {
      xts = xts.concatWith(rows.afterSuperblock(batch.lastValid()));
      superblocks = superblocks.concatWith(rows.builtAfter(batch.lastValid()));
    }
    return Mono.zip(
            xts.collectList(),
            superblocks.map(SuperblockRow::entry).collectList(),
            instances.ifAny(rows::inclusions).collectList())
        .map(found -> foldOf(found.getT1(), found.getT2(), found.getT3()));
  }

  private XtEventApplier foldOf(
      List<XtRow> xts, List<SuperblockEntry> superblocks, List<Inclusion> inclusions) {
    var byInstance = inclusions.stream().collect(groupingBy(Inclusion::instance));
    var entries = xts.stream().map(row -> row.entry(byInstance)).toList();
    return new XtEventApplier(lifecycle, entries, superblocks, inclusions);
  }

  private Mono<XtEventApplier> apply(List<XtRow> xts, XtEvent event, Instant now) {
    var fold = foldOf(xts, List.of(), List.of()).applyToAll(event, now);
    return save(fold, now).thenReturn(fold);
  }

  private Mono<Void> save(XtEventApplier fold, Instant now) {
    var events = JsonRows.of(fold.transitions(), NewEvent::of);
    return Flux.concat(
            JsonRows.of(fold.changes(), XtUpdate::of).ifAny(xts -> rows.save(xts, events)),
            new JsonRows(fold.newInclusions()).ifAny(rows::addInclusions),
            JsonRows.of(List.copyOf(fold.superblocks()), SuperblockRow::of)
                .ifAny(all -> rows.saveSuperblocks(all, now)))
        .then();
  }

  private <T> Mono<T> locked(Mono<T> work) {
    return transactions.transactional(rows.lock().then(work));
  }

  private static <T> T result(Mono<T> work) {
    return requireNonNull(work.block(TIMEOUT));
  }

  private record NewEvent(
      long xt,
      Instant at,
      String name,
      @JsonUnwrapped XtStatusColumns columns,
      Optional<String> reason) {

    static NewEvent of(XtTransition event) {
      var columns = XtStatusColumns.of(event.xt().status());
      var reason = XtReason.of(event).map(XtReason::toJson);
      return new NewEvent(event.xt().seq(), event.at(), event.name(), columns, reason);
    }
  }

  /**
   * The new values of an xT's row.
   *
   * @param at the time of its last transition; empty if only its offer ended
   * @param waiting 1 if it returned to the queue, -1 if it left, else 0
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  private record XtUpdate(
      long seq,
      @JsonUnwrapped XtStatusColumns columns,
      Optional<Slot> offeredSlot,
      Optional<Instant> at,
      Optional<String> reason,
      Optional<ChainId> nonceGapOn,
      int waiting) {

    static XtUpdate of(XtEventApplier.XtChange change) {
      var xt = change.after();
      var columns = XtStatusColumns.of(xt.status());
      // A start and its decision may come in one batch, and the row must still count that start.
      for (var each : change.transitions()) {
        if (each.xt().status() instanceof XtStatus.Started start) {
          columns = XtStatusColumns.of(xt.status()).withInstanceOf(start);
        }
      }
      var last = change.transitions().reversed().stream().findFirst();
      var reason = last.flatMap(XtReason::of);
      return new XtUpdate(
          xt.seq(),
          columns,
          xt.offeredIn(),
          last.map(XtTransition::at),
          reason.map(XtReason::toJson),
          reason
              .filter(
                  why -> why.cause() == VoteRefusal.Cause.NONCE_TOO_HIGH && why.blamed() == null)
              .map(why -> why.chains().getFirst()),
          (xt.isWaiting() ? 1 : 0) - (change.before().isWaiting() ? 1 : 0));
    }
  }
}
