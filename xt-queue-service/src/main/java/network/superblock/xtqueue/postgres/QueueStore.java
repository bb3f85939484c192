package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import network.superblock.api.xt.LegCalls.ContractAddresses;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.log.LogPosition;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.XtQueueProperties;
import network.superblock.xtqueue.admission.AdmissionResult;
import network.superblock.xtqueue.admission.BatchAdmission;
import network.superblock.xtqueue.admission.XtOrigin;
import network.superblock.xtqueue.admission.XtValidation;
import network.superblock.xtqueue.domain.mempool.Clearance;
import network.superblock.xtqueue.domain.mempool.QueueRank;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.status.Inclusion;
import network.superblock.xtqueue.domain.status.OpenSlot;
import network.superblock.xtqueue.domain.status.RecordBatch;
import network.superblock.xtqueue.domain.status.RollupFinality;
import network.superblock.xtqueue.domain.status.SuperblockEntry;
import network.superblock.xtqueue.domain.status.XtEntry;
import network.superblock.xtqueue.domain.status.XtEvent;
import network.superblock.xtqueue.domain.status.XtEventApplier;
import network.superblock.xtqueue.domain.status.XtLifecycle;
import network.superblock.xtqueue.domain.status.XtStatus;
import network.superblock.xtqueue.domain.status.XtTransition;
import network.superblock.xtqueue.xt.RollupContracts;
import network.superblock.xtqueue.xt.XtReasons;
import network.superblock.xtqueue.xt.XtStatusColumns;
import org.springframework.stereotype.Component;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores xTs and their status changes in Postgres. Its transactions are serialized across replicas,
 * so the queue's limits hold exactly and events become visible in id order.
 */
@Component
public final class QueueStore {

  /** The maximum number of xTs that one database transaction expires or deletes. */
  public static final int BATCH_SIZE = 500;

  private static final String READER = "queue";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  // The timeout for applying a batch of Kafka records, which may settle several slots' xTs.
  private static final Duration APPLY_TIMEOUT = Duration.ofMinutes(1);
  // Results are written in chunks, because one leg's may take 50 KB and a statement's jsonb
  // parameter holds at most 256 MiB.
  private static final int RESULTS_PER_STATEMENT = 512;

  private final QueueRepository rows;
  private final SignerBooks signers;
  private final RollupRepository rollups;
  private final ResultRepository results;
  private final RollupContracts contracts;
  private final RollupMailboxes mailboxes;
  private final TopicPositions positions;
  private final TransactionalOperator transactions;
  private final XtQueueProperties queue;
  private final XtLifecycle lifecycle;
  // Each OP rollup's finalized block. Safe to cache, as only the queue's leader updates it.
  private final Map<ChainId, RollupFinality> finality = new ConcurrentHashMap<>();

  QueueStore(
      QueueRepository rows,
      SignerBooks signers,
      RollupRepository rollups,
      ResultRepository results,
      RollupContracts contracts,
      RollupMailboxes mailboxes,
      TopicPositions positions,
      TransactionalOperator transactions,
      XtQueueProperties queue) {
    this.rows = rows;
    this.signers = signers;
    this.rollups = rollups;
    this.results = results;
    this.contracts = contracts;
    this.mailboxes = mailboxes;
    this.positions = positions;
    this.transactions = transactions;
    this.queue = queue;
    this.lifecycle = new XtLifecycle();
  }

  /** Returns whether the queue has an xT with this binding hash. It takes no lock. */
  public Mono<Boolean> holds(Hash32 binding) {
    return rows.known(new JsonRows(List.of(binding))).hasElements();
  }

  /** Admits submitted xTs in one database transaction, and returns their results in order. */
  public List<AdmissionResult> admit(List<BatchAdmission.Request> requests) {
    var known = rows.known(JsonRows.of(requests, each -> each.xt().binding().hash())).collectList();
    var now = requests.getLast().xt().receivedAt();
    var work =
        rows.lock()
            .flatMap(row ->
                known.zipWith(
                    suspended(row), (xts, pairs) -> new SignerBooks.QueueState(row, xts, pairs)))
            .flatMap(state -> signers.load(requests, state))
            .flatMap(stored -> {
              var batch = new BatchAdmission(queue.queueRules(), stored);
              var responses = requests.stream().map(batch::admit).toList();
              var entered = JsonRows.of(batch.entered(), NewXtRow::of);
              var reputations = SignerBooks.changedRows(stored.reputations(), now);
              return replace(batch.replacements(), now)
                  .thenMany(entered.ifAny(xts -> rows.enter(xts, reputations)))
                  .then(Mono.just(responses));
            });
    return result(transactions.transactional(work));
  }

  private Mono<Set<ChainPair>> suspended(QueueRepository.QueueRow queue) {
    return queue.hasSuspended()
        ? rollups.suspended().collect(Collectors.toSet())
        : Mono.just(Set.of());
  }

  private Flux<Void> replace(List<BatchAdmission.Replacement> replacements, Instant now) {
    return new JsonRows(replacements)
        .ifAny(all ->
            rows.markReplaced(all)
                .collectList()
                .flatMap(xts -> save(applierOf(xts, List.of(), List.of()).cancelAll(now), now)));
  }

  /**
   * Aborts an xT that failed when simulated alone, if it is still queued. The caller must ensure
   * that no offered bundle with this xT can still start.
   */
  public List<XtTransition> abort(XtId id, Decision.AbortReason reason, Instant now) {
    return abort(id, reason, Optional.empty(), now);
  }

  /**
   * Aborts an xT as {@link #abort(XtId, Decision.AbortReason, Instant)} does, and stores a more
   * detailed reason.
   */
  public List<XtTransition> abort(
      XtId id, Decision.AbortReason reason, Optional<XtReason> detailed, Instant now) {
    var event = new XtEvent.FailedSimulation(reason);
    var work = rows.unmarkQueued(id).collectList().flatMap(xts -> apply(xts, event, now));
    var plain = XtReasons.toJson(XtReasons.of(reason));
    var details =
        Mono.justOrEmpty(detailed.map(XtReasons::toJson).filter(it -> !it.equals(plain)))
            .flatMap(it -> rows.replaceAbortReason(id, plain, it));
    return result(locked(work.delayUntil(_ -> details))).transitions();
  }

  /** Returns the xTs blocked by an earlier nonce that are due for a recheck, by priority. */
  public Mono<List<HeldBackXt>> heldBack(Instant now, int limit) {
    return signers.due(now, limit).timeout(TIMEOUT);
  }

  /** Rechecks xTs that wait for an earlier nonce: unblocks each, or schedules another check. */
  public Mono<Void> check(List<HeldBackXt> xts, AccountStates accounts, Instant now) {
    return locked(signers.check(xts, accounts, now)).timeout(TIMEOUT);
  }

  /** Pauses or resumes the admission of xTs on all replicas. */
  public Mono<Void> pause(boolean paused, Instant now) {
    return rows.pause(paused, now).timeout(TIMEOUT);
  }

  /**
   * Cancels an xT permanently. A running attempt may still commit, but none follows. Returns the
   * resulting status, or empty if the xT is unknown.
   */
  public Mono<StatusName> cancel(XtId id, Instant now) {
    var work =
        rows.markCancelled(id)
            .flatMap(row ->
                apply(
                    List.of(row),
                    new XtEvent.CancellationRequested(row.offeredSlot() != null),
                    now));
    return locked(work).timeout(TIMEOUT).map(applier -> applier.entry(id).status().statusName());
  }

  /** Returns the subset of these xTs that exist in the database. */
  public Set<XtId> stored(List<XtId> xts) {
    return result(rows.withIds(new JsonRows(xts)).map(XtRow::id).collect(Collectors.toSet()));
  }

  /**
   * Requeues an xT lost in a Postgres restore, unless it exists. Skips the admission rules, but
   * blocks the xT until its nonces have been checked.
   */
  public void readmit(XtValidation.Passed xt) {
    var at = xt.receivedAt();
    var rank = QueueRank.of(at, BigInteger.ZERO, false, queue.queueRules());
    var row =
        NewXtRow.of(
            new BatchAdmission.NewXt(
                xt.id(), xt, XtOrigin.UNKNOWN, rank, new Clearance.HeldBack(at, false), 0));
    locked(
            rows.known(new JsonRows(List.of(row.binding())))
                .hasElements()
                .flatMap(isKnown ->
                    isKnown
                        ? Mono.<Void>empty()
                        : rows.enter(new JsonRows(List.of(row)), new JsonRows(List.of()))))
        .block(TIMEOUT);
  }

  /**
   * Notes whether the database is another one than at the last call of any replica.
   *
   * @param mayBeRestored false if only a failover can explain that, which loses no data
   */
  public void checkLineage(boolean mayBeRestored) {
    rows.saveLineage(mayBeRestored).block(TIMEOUT);
  }

  /**
   * Cancels the xTs that a restore of Postgres has left waiting or running, because it may have
   * lost their ends. Call it once the log is replayed, so that no xT that has committed is among
   * them.
   */
  public List<XtTransition> cancelRestored(Instant now) {
    var transitions = new ArrayList<XtTransition>();
    var last = rows.restoredUpTo().block(TIMEOUT);
    if (last == null) {
      return transitions;
    }
    for (var count = BATCH_SIZE; count == BATCH_SIZE; ) {
      var work =
          rows.markCancelledUpTo(last, BATCH_SIZE)
              .collectList()
              .flatMap(xts -> {
                var applier = applierOf(xts, List.of(), List.of()).cancelAll(now);
                transitions.addAll(applier.transitions());
                return save(applier, now).thenReturn(xts.size());
              });
      count = result(locked(work));
    }
    rows.forgetRestore(last).block(TIMEOUT);
    return transitions;
  }

  /** Returns the log position up to which the leader has applied records. */
  public LogPosition position() {
    return result(positions.peek(READER));
  }

  public Lease takeOver() {
    var lease = result(positions.takeOver(READER));
    finality.clear();
    finality.putAll(result(rollups.finality().collectMap(RollupFinality::chain)));
    return lease;
  }

  public OpenSlot openSlot() {
    return result(rows.openSlot());
  }

  /** Lists the kinds of work pending for the queue's leader, such as xTs to offer or expire. */
  public List<StoredWork> work(Instant now) {
    return result(rows.work(now).map(StoredWork::valueOf).collectList());
  }

  /**
   * Takes one batch of xTs out of the void superblocks after {@code lastValid}, and returns their
   * transitions. Call it until it returns none, before the update with the rollback's record: a
   * rollback can cover more xTs than one database transaction can change.
   */
  public List<XtTransition> rollBack(Lease lease, SuperblockNumber lastValid, Instant now) {
    var event = new XtEvent.RolledBackTo(lastValid);
    var work =
        rows.afterSuperblock(lastValid, BATCH_SIZE)
            .collectList()
            .flatMap(xts -> apply(xts, event, now));
    return result(locked(positions.lock(lease).then(work))).transitions();
  }

  /** Applies a batch of Kafka records to the xTs, and stores the offsets in the same commit. */
  public XtEventApplier update(Lease lease, RecordBatch batch, LogPosition after, Instant now) {
    var saveSlot =
        Mono.justOrEmpty(batch.openedSlot())
            .flatMap(open ->
                rows.saveOpenSlot(open.slot(), new JsonRows(open.chains()))
                    .then(rollups.saveSuspended(new JsonRows(batch.suspended()))));
    var work =
        positions
            .save(lease, after)
            .thenMany(saveResults(batch, now))
            .then(load(batch))
            .delayUntil(applier -> save(applier.on(batch), now).then(saveSlot));
    var locked =
        rows.lock()
            .flatMap(row ->
                work.delayUntil(applier ->
                    row.hasHeldBack()
                        ? signers.recheckSuccessors(applier.changes(), now)
                        : Mono.empty()));
    var done = requireNonNull(transactions.transactional(locked).block(APPLY_TIMEOUT));
    done.changedFinality().forEach(each -> finality.put(each.chain(), each));
    return done;
  }

  /**
   * Stores the legs' execution results. Call it before storing status changes, because an xT's
   * COMMITTED event copies the results from the database.
   */
  private Flux<Void> saveResults(RecordBatch batch, Instant now) {
    var byChain = new HashMap<ChainId, Mono<ContractAddresses>>();
    return Flux.fromIterable(batch.withResults)
        .concatMap(
            verdict ->
                byChain
                    .computeIfAbsent(verdict.chain(), this::contractsOn)
                    .flatMapMany(
                        own -> Flux.fromStream(ResultRepository.ResultRow.of(verdict, own))),
            0)
        .buffer(RESULTS_PER_STATEMENT)
        .concatMap(legs -> results.save(new JsonRows(legs)), 0)
        .distinct()
        .collectList()
        .flatMapMany(xts -> new JsonRows(xts).ifAny(committed -> results.correct(committed, now)));
  }

  /**
   * Derives a rollup's contract addresses from its mailbox address. That address comes from the L1
   * registry or, until the registry has been read, from the rollup's latest xT.
   */
  private Mono<ContractAddresses> contractsOn(ChainId chain) {
    return Mono.defer(() -> Mono.justOrEmpty(mailboxes.mailboxOf(chain)))
        .onErrorComplete(UnavailableException.class)
        .switchIfEmpty(Mono.defer(() -> results.lastLegOn(chain)).map(NewXtRow.ChainRow::mailbox))
        .map(contracts::forMailbox)
        .cache();
  }

  /** Expires one batch of the xTs that are past their deadline and not offered. */
  public List<XtTransition> expire(Instant now) {
    var expired = rows.lockExpired(now, BATCH_SIZE).collectList();
    return result(locked(expired.flatMap(xts -> apply(xts, new XtEvent.ExpiryPassed(false), now))))
        .transitions();
  }

  /**
   * Deletes one batch of rows past their retention. Returns {@link #BATCH_SIZE} if more may be
   * left, and otherwise the number of deleted xTs. Also stores the Kafka offsets, so that they
   * advance even while no record changes an xT.
   */
  public int prune(Lease lease, LogPosition position, Instant now) {
    var before = now.minus(queue.retention());
    var rest = rows.pruneRest(before, now.minus(Reputation.RETENTION), BATCH_SIZE);
    var work =
        rows.pruneXts(before, now, BATCH_SIZE)
            .flatMap(xts ->
                xts == BATCH_SIZE
                    ? Mono.just(xts)
                    : rest.map(others -> others == BATCH_SIZE ? others : xts));
    return result(locked(positions.save(lease, position).then(work)));
  }

  private Mono<XtEventApplier> load(RecordBatch batch) {

    var xts =
        Flux.concat(
            new JsonRows(batch.xts).ifAny(rows::withIds),
            new JsonRows(batch.inBlocks).ifAny(rows::inInstances),
            Flux.fromIterable(batch.onL1).concatMap(rows::inSuperblock),
            Flux.fromIterable(batch.finalized.entrySet())
                .concatMap(each -> rollups.newlyFinalized(each.getKey(), each.getValue())));
    var superblocks = new JsonRows(batch.superblocks).ifAny(rows::superblocks);
    if (batch.openedSlot().isPresent()) {
      xts = xts.concatWith(rows.offered());
    }
    superblocks =
        superblocks.concatWith(Mono.justOrEmpty(batch.lastValid()).flatMapMany(rows::builtAfter));
    return Mono.zip(xts.collectList(), superblocks.collectList(), AffectedRows::new)
        .flatMap(found -> load(batch, found));
  }

  /** Loads the extra rows needed to determine whether OP rollups have finalized these xTs. */
  private Mono<XtEventApplier> load(RecordBatch batch, AffectedRows affected) {
    var instances = new HashSet<>(batch.instances);
    var numbers = new HashSet<SuperblockNumber>();
    if (!batch.finalized.isEmpty() || (!finality.isEmpty() && !batch.superblocks.isEmpty())) {
      for (var xt : affected.xts()) {
        xt.columns().instance().ifPresent(instances::add);
        Optional.ofNullable(xt.columns().superblock()).ifPresent(numbers::add);
      }
    }
    var entries =
        new JsonRows(numbers)
            .ifAny(rollups::built)
            .concatWith(Flux.fromIterable(affected.superblocks()))
            .map(SuperblockRow::entry);
    return Mono.zip(
        entries.collectList(),
        new JsonRows(instances).ifAny(rows::inclusions).collectList(),
        (superblocks, inclusions) ->
            applierOf(affected.xts(), superblocks, inclusions).with(finality.values()));
  }

  private XtEventApplier applierOf(
      List<XtRow> xts, List<SuperblockEntry> superblocks, List<Inclusion> inclusions) {
    var byInstance = inclusions.stream().collect(groupingBy(Inclusion::instance));
    var entries = xts.stream().map(row -> row.entry(byInstance)).toList();
    return new XtEventApplier(lifecycle, entries, superblocks, inclusions);
  }

  private Mono<XtEventApplier> apply(List<XtRow> xts, XtEvent event, Instant now) {
    var applier = applierOf(xts, List.of(), List.of()).applyToAll(event, now);
    return save(applier, now).thenReturn(applier);
  }

  private Mono<Void> save(XtEventApplier applier, Instant now) {
    var events = JsonRows.of(applier.transitions(), NewEvent::of);
    var changes = applier.changes();
    var finalized =
        changes.stream()
            .map(XtEventApplier.XtChange::after)
            .filter(xt -> xt.status().statusName() == StatusName.FINALIZED)
            .map(XtEntry::seq)
            .toList();
    return Flux.concat(
            signers.account(changes, now),
            JsonRows.of(changes, XtUpdate::of).ifAny(xts -> rows.save(xts, events)),
            new JsonRows(finalized).ifAny(results::dropCopies),
            Flux.fromIterable(applier.rewoundTo().entrySet())
                .concatMap(each -> rollups.dropInclusions(each.getKey(), each.getValue())),
            new JsonRows(applier.changedFinality()).ifAny(rollups::saveFinality),
            new JsonRows(applier.newInclusions()).ifAny(rows::addInclusions),
            JsonRows.of(List.copyOf(applier.superblocks()), SuperblockRow::of)
                .ifAny(all -> rows.saveSuperblocks(all, now)))
        .then();
  }

  private <T> Mono<T> locked(Mono<T> work) {
    return transactions.transactional(rows.lock().then(work));
  }

  private static <T> T result(Mono<T> work) {
    return requireNonNull(work.block(TIMEOUT));
  }

  /** The xT and superblock rows that a batch of Kafka records may change. */
  private record AffectedRows(List<XtRow> xts, List<SuperblockRow> superblocks) {}

  private record NewEvent(
      long xt,
      Instant at,
      String name,
      @JsonUnwrapped XtStatusColumns columns,
      Optional<String> reason) {

    static NewEvent of(XtTransition event) {
      var columns = XtStatusColumns.of(event.xt().status());
      var reason = XtReasons.of(event).map(XtReasons::toJson);
      return new NewEvent(event.xt().seq(), event.at(), event.name(), columns, reason);
    }
  }

  /**
   * The new values of an xT's database row.
   *
   * @param at when its status last changed; empty if this update only clears its "offered" mark
   * @param waiting 1 if it returned to the queue, -1 if it left, else 0
   */
  @JsonInclude(JsonInclude.Include.NON_ABSENT)
  private record XtUpdate(
      long seq,
      @JsonUnwrapped XtStatusColumns columns,
      Optional<Slot> offeredSlot,
      Optional<Instant> at,
      Optional<String> reason,
      int waiting) {

    static XtUpdate of(XtEventApplier.XtChange change) {
      var xt = change.after();
      var columns = XtStatusColumns.of(xt.status());
      // If the xT both started and was decided in this batch of records, its final status may lack
      // the slot, sequence number and attempt count. So take them from its STARTED status.
      for (var each : change.transitions()) {
        if (each.xt().status() instanceof XtStatus.Started start) {
          columns = XtStatusColumns.of(xt.status()).withInstanceOf(start);
        }
      }
      var last = change.transitions().reversed().stream().findFirst();
      var reason = last.flatMap(XtReasons::of);
      return new XtUpdate(
          xt.seq(),
          columns,
          xt.offeredIn(),
          last.map(XtTransition::at),
          reason.map(XtReasons::toJson),
          (xt.isWaiting() ? 1 : 0) - (change.before().isWaiting() ? 1 : 0));
    }
  }
}
