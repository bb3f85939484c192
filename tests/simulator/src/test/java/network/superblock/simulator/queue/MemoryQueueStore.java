package network.superblock.simulator.queue;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.xtqueue.domain.mempool.QueueRank;
import network.superblock.xtqueue.domain.mempool.QueueRules;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WaitingXt;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler.WindowXt;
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

/**
 * Stands in for the queue's tables in Postgres. Like the service, it hands the applier only the
 * rows that a batch names, so a key that a batch forgets shows here too. {@code
 * QueueStoreContractIT} checks that both behave alike.
 */
final class MemoryQueueStore implements QueueTables {

  private static final Comparator<Row> BY_RANK =
      Comparator.<Row>comparingLong(row -> row.rank).thenComparingLong(row -> row.entry.seq());

  private static final class Row {
    final XtRequest request;
    final CallerName caller;
    final ReputationBook.SignedXt signed;
    final long rank;

    XtEntry entry;
    boolean covered;

    /** Whether the xT has lost its priority, and is checked again once it is no longer offered. */
    boolean heldBack;

    Row(
        XtRequest request,
        CallerName caller,
        ReputationBook.SignedXt signed,
        boolean covered,
        long rank,
        XtEntry entry) {
      this.request = request;
      this.caller = caller;
      this.signed = signed;
      this.covered = covered;
      this.rank = rank;

      this.entry = entry;
    }

    SortedSet<ChainId> chains() {
      return entry.constraints().participants();
    }

    void mark(Optional<Slot> slot) {
      entry =
          new XtEntry(entry.seq(), entry.id(), entry.constraints(), entry.status(), slot, false);
    }

    boolean isCandidate() {
      return entry.status() instanceof XtStatus.Queued && entry.offeredIn().isEmpty();
    }

    boolean isExpiredAt(Instant now) {
      return !now.isBefore(entry.constraints().expiresAt());
    }
  }

  private final XtLifecycle lifecycle = new XtLifecycle();
  private final Map<XtId, Row> xts = new LinkedHashMap<>();
  private final Map<Hash32, SuperblockEntry> superblocks = new HashMap<>();
  private final List<Inclusion> inclusions = new ArrayList<>();
  private final Map<XtId, List<MailboxMessage>> prepared = new HashMap<>();
  private Map<ReputationBook.Key, Reputation> granted = Map.of();
  private ReputationBook reputations = new ReputationBook(granted);
  private boolean trustsAll;
  private final Map<ChainId, RollupFinality> finality = new TreeMap<>();
  private Set<ChainPair> suspended = Set.of();
  private OpenSlot openSlot = new OpenSlot(new Slot(0), new TreeSet<>());

  @Override
  public void grant(Map<ReputationBook.Key, Reputation> earned) {
    granted = earned;
    reputations = new ReputationBook(earned);
  }

  void prepare(XtId xt, List<MailboxMessage> messages) {
    prepared.put(xt, messages);
  }

  @Override
  public Optional<List<MailboxMessage>> prepared(XtRequest xt) {
    return Optional.ofNullable(prepared.remove(xt.id()));
  }

  /** Makes every xT enter as if its signers had unlimited reputation. */
  void trustAllSigners() {
    trustsAll = true;
  }

  @Override
  public OpenSlot openSlot() {
    return openSlot;
  }

  Map<XtId, XtStatus> statuses() {
    var statuses = new LinkedHashMap<XtId, XtStatus>();
    xts.forEach((id, row) -> statuses.put(id, row.entry.status()));
    return statuses;
  }

  @Override
  public Map<XtId, String> statusNames() {
    return xts.values().stream()
        .collect(toMap(row -> row.entry.id(), row -> row.entry.status().statusName().name()));
  }

  /** Queues an xT, unless it is known. No xT waits for a nonce here. */
  @Override
  public void admit(
      XtRequest xt,
      List<Address> signers,
      CallerName caller,
      BigInteger tip,
      Instant now,
      Instant expiresAt) {
    if (xts.containsKey(xt.id())) {
      return;
    }
    var gas = LegBudget.gasLimitOf(xt);
    // The simulated clients count no gas, so each xT uses as much as a prepared one would.
    var signed = new ReputationBook.SignedXt(xt.id(), signers, xt.chains(), gas, gas * 2 / 3, 0);
    var covered = cover(signed);
    var rank = QueueRank.of(now, tip, covered, QueueRules.DEFAULT);
    var constraints = new XtLifecycle.XtConstraints(xt.chains(), expiresAt);
    var entry =
        new XtEntry(
            xts.size(), xt.id(), constraints, new XtStatus.Queued(0), Optional.empty(), false);
    xts.put(entry.id(), new Row(xt, caller, signed, covered, rank, entry));
  }

  private boolean cover(ReputationBook.SignedXt xt) {
    var covers = reputations.covers(xt);
    if (covers) {
      reputations.stake(xt);
    }
    return covers || trustsAll;
  }

  @Override
  public void abort(XtId xt, Decision.AbortReason reason, Instant now) {
    var row = row(xt);
    if (row.entry.status() instanceof XtStatus.Queued) {
      row.mark(Optional.empty());
      apply(List.of(row.entry), new XtEvent.FailedSimulation(reason), now);
    }
  }

  @Override
  public void cancel(XtId id, Instant now) {
    var row = xts.get(id);
    if (row != null) {
      var xt = row.entry;
      var cancelled =
          new XtLifecycle.XtConstraints(row.chains(), xt.constraints().expiresAt(), true);
      row.entry = new XtEntry(xt.seq(), xt.id(), cancelled, xt.status(), xt.offeredIn(), false);
      var event = new XtEvent.CancellationRequested(row.entry.offeredIn().isPresent());
      apply(List.of(row.entry), event, now);
    }
  }

  @Override
  public void expire(Instant now) {
    var expired = entries(row -> row.isCandidate() && row.isExpiredAt(now));
    apply(expired, new XtEvent.ExpiryPassed(false), now);
  }

  @Override
  public List<XtEventApplier.XtChange> update(ProtocolMessage message, Instant now) {
    var batch = new RecordBatch();
    batch.add(message, now);
    var affectedSuperblocks =
        superblocks.values().stream()
            .filter(each ->
                batch.superblocks.contains(each.hash())
                    || !batch.finalized.isEmpty()
                    || (each.built() && isVoid(each.number(), batch)))
            .toList();
    var affected =
        entries(row ->
            isAffected(row.entry, batch)
                || (!batch.finalized.isEmpty()
                    && row.entry.status() instanceof XtStatus.Published));
    var update =
        new XtEventApplier(
                lifecycle,
                affected,
                affectedSuperblocks,
                inclusions.stream()
                    .filter(
                        each -> !finality.isEmpty() || batch.instances.contains(each.instance()))
                    .toList())
            .with(finality.values());
    openSlot = batch.openedSlot().orElse(openSlot);
    suspended = batch.openedSlot().map(_ -> batch.suspended()).orElse(suspended);
    if (message instanceof SlotRecord.StartSc(var instance, _, _)) {
      openSlot = new OpenSlot(openSlot.slot(), openSlot.chains(), instance.sequence().next());
    }
    var changes = save(update.on(batch));
    // A new block alone is no change. Postgres reads an xT's blocks from the inclusions instead.
    affected.forEach(xt -> row(xt.id()).entry = update.entry(xt.id()));
    return changes;
  }

  @Override
  public List<WindowXt> offered(Slot slot) {
    return offeredIn(slot).sorted(BY_RANK).map(this::inWindow).toList();
  }

  @Override
  public List<XtId> toCancel(Slot slot) {
    return offeredIn(slot)
        .filter(row -> row.entry.constraints().cancelled())
        .map(row -> row.entry.id())
        .toList();
  }

  /** Responds as {@code OfferRepository.candidates} does. */
  @Override
  public List<WaitingXt> candidates(List<OfferScheduler.CandidateQuery> rooms, Instant now) {
    var ready =
        xts.values().stream()
            .filter(row -> row.isCandidate() && !row.isExpiredAt(now))
            .filter(row -> openSlot.chains().containsAll(row.chains()))
            .filter(row -> Collections.disjoint(suspended, ChainPair.among(row.chains())))
            .sorted(BY_RANK)
            .toList();
    return rooms.stream()
        .flatMap(capacity ->
            ready.stream()
                .filter(row -> row.covered == capacity.covered())
                .filter(row -> row.caller.isAnonymous() == capacity.anonymous())
                .filter(row -> row.chains().contains(capacity.chain()))
                .filter(row -> !capacity.without().contains(row.caller.value()))
                .limit(capacity.capacity()))
        .distinct()
        .map(it -> new WaitingXt(it.entry.id(), it.rank, it.chains(), it.covered, it.caller))
        .toList();
  }

  @Override
  public List<WindowXt> mark(List<XtId> ids, Slot slot) {
    var rows =
        ids.stream().distinct().map(this::row).filter(Row::isCandidate).sorted(BY_RANK).toList();
    rows.forEach(row -> row.mark(Optional.of(slot)));
    return rows.stream().map(this::inWindow).toList();
  }

  private static boolean isAffected(XtEntry xt, RecordBatch batch) {
    return batch.xts.contains(xt.id())
        || xt.instance().filter(batch.inBlocks::contains).isPresent()
        || (batch.openedSlot().isPresent() && xt.offeredIn().isPresent())
        || superblockOf(xt.status())
            .filter(number -> batch.onL1.contains(number) || isVoid(number, batch))
            .isPresent();
  }

  private static boolean isVoid(SuperblockNumber number, RecordBatch batch) {
    return batch.lastValid().filter(valid -> number.compareTo(valid) > 0).isPresent();
  }

  private static Optional<SuperblockNumber> superblockOf(XtStatus status) {
    return switch (status) {
      case XtStatus.Settled s -> Optional.of(s.superblock());
      case XtStatus.Published s -> Optional.of(s.superblock());
      case XtStatus.Finalized s -> Optional.of(s.superblock());
      default -> Optional.empty();
    };
  }

  private void apply(Collection<XtEntry> entries, XtEvent event, Instant now) {
    save(new XtEventApplier(lifecycle, entries, List.of(), List.of()).applyToAll(event, now));
  }

  private List<XtEventApplier.XtChange> save(XtEventApplier update) {
    var changes = update.changes();
    var signed = new HashMap<XtId, ReputationBook.SignedXt>();
    changes.forEach(change -> signed.put(change.after().id(), row(change.after().id()).signed));
    reputations.apply(changes.stream().filter(ReputationBook::counts).toList(), signed);
    for (var change : changes) {
      var row = row(change.after().id());
      row.entry = change.after();
      if (ReputationBook.needsNewCheck(change)) {
        row.heldBack = true;
        row.covered = false;
      }
    }
    changes.stream()
        .map(change -> row(change.after().id()))
        .filter(row -> row.heldBack && row.isCandidate())
        .sorted(BY_RANK)
        .forEachOrdered(row -> {
          row.heldBack = false;
          row.covered = cover(row.signed);
        });
    update
        .rewoundTo()
        .forEach((chain, head) ->
            inclusions.removeIf(
                each -> each.chain().equals(chain) && each.number().compareTo(head) > 0));
    update.changedFinality().forEach(each -> finality.put(each.chain(), each));
    inclusions.addAll(update.newInclusions());
    update.superblocks().forEach(each -> superblocks.put(each.hash(), each));
    return changes;
  }

  private WindowXt inWindow(Row row) {
    var xt = row.entry;
    var signers = row.signed.keys();
    var least =
        signers.stream()
            .mapToLong(it ->
                reputations
                    .changed()
                    .getOrDefault(it, granted.getOrDefault(it, Reputation.NONE))
                    .gas())
            .min();
    return new WindowXt(
        row.request,
        row.rank,
        xt.constraints().expiresAt(),
        row.signed.owners(),
        row.signed.owners(),
        row.caller,
        row.covered,
        trustsAll ? Long.MAX_VALUE : least.orElse(0) * signers.size(),
        xt.status() instanceof XtStatus.Queued);
  }

  private Stream<Row> offeredIn(Slot slot) {
    return xts.values().stream().filter(row -> row.entry.offeredIn().equals(Optional.of(slot)));
  }

  private List<XtEntry> entries(Predicate<Row> filter) {
    return xts.values().stream().filter(filter).map(row -> row.entry).toList();
  }

  private Row row(XtId id) {
    return requireNonNull(xts.get(id));
  }
}
