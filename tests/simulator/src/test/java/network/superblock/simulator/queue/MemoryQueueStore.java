package network.superblock.simulator.queue;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.Inclusion;
import network.superblock.protocol.queue.OfferPlanner;
import network.superblock.protocol.queue.OfferPlanner.MarkedOffer;
import network.superblock.protocol.queue.OfferWindow.WaitingXt;
import network.superblock.protocol.queue.OpenSlot;
import network.superblock.protocol.queue.QueueRank;
import network.superblock.protocol.queue.QueueRules;
import network.superblock.protocol.queue.RecordBatch;
import network.superblock.protocol.queue.ReputationBook;
import network.superblock.protocol.queue.RollupFinality;
import network.superblock.protocol.queue.Standing;
import network.superblock.protocol.queue.SuperblockEntry;
import network.superblock.protocol.queue.XtEntry;
import network.superblock.protocol.queue.XtEvent;
import network.superblock.protocol.queue.XtEventApplier;
import network.superblock.protocol.queue.XtLifecycle;
import network.superblock.protocol.queue.XtStatus;

/**
 * Stands in for the queue's tables in Postgres. Like the service, it hands the fold only the rows
 * that a batch names, so a key that a batch forgets shows here too.
 */
final class MemoryQueueStore implements OfferPlanner.Store {

  private static final Comparator<Row> BY_RANK =
      Comparator.<Row>comparingLong(row -> row.rank).thenComparingLong(row -> row.entry.seq());

  private static final class Row {
    final XtRequest request;
    final ReputationBook.SignedXt signed;
    final long rank;
    final Instant queuedAt;
    XtEntry entry;
    Lane lane;
    boolean wasOffered;
    int attempts;
    Slot lastStartedIn = new Slot(0);

    Row(
        XtRequest request,
        ReputationBook.SignedXt signed,
        Lane lane,
        long rank,
        Instant queuedAt,
        XtEntry entry) {
      this.request = request;
      this.signed = signed;
      this.lane = lane;
      this.rank = rank;
      this.queuedAt = queuedAt;
      this.entry = entry;
    }

    SortedSet<ChainId> chains() {
      return entry.constraints().participants();
    }

    boolean isCandidate() {
      return entry.status() instanceof XtStatus.Queued && entry.offeredIn().isEmpty();
    }

    boolean hasWaitedIn(Slot open) {
      return attempts < 2
          || open.value() - lastStartedIn.value() >= 1L << Math.max(0, attempts - 4);
    }

    boolean isExpiredAt(Instant now) {
      return !now.isBefore(entry.constraints().expiresAt());
    }
  }

  private final XtLifecycle lifecycle = new XtLifecycle();
  private final Map<XtId, Row> xts = new LinkedHashMap<>();
  private final Map<Hash32, SuperblockEntry> superblocks = new HashMap<>();
  private final List<Inclusion> inclusions = new ArrayList<>();
  private final ReputationBook reputations = new ReputationBook(Map.of(), List.of());
  private boolean trustsAll;
  private final Map<ChainId, RollupFinality> finality = new TreeMap<>();
  private OpenSlot openSlot = new OpenSlot(new Slot(0), new TreeSet<>());

  /** Makes every xT enter as if its signers had a long history. */
  void trustAllSigners() {
    trustsAll = true;
  }

  OpenSlot openSlot() {
    return openSlot;
  }

  Map<XtId, XtStatus> statuses() {
    var statuses = new LinkedHashMap<XtId, XtStatus>();
    xts.forEach((id, row) -> statuses.put(id, row.entry.status()));
    return statuses;
  }

  /** Queues an xT, unless it is known or a signer is banned. No xT waits for a nonce here. */
  void admit(XtRequest xt, List<Address> signers, BigInteger tip, Instant now, Instant expiresAt) {
    var signed = new ReputationBook.SignedXt(xt.id().hash(), signers, xt.chains());
    if (reputations.standingOf(signed, now) == Standing.BANNED) {
      return;
    }
    var lane = trustsAll ? Lane.ESTABLISHED : reputations.laneOf(signed, now);
    var rank = QueueRank.of(now, tip, lane, QueueRules.DEFAULT);
    var constraints = new XtLifecycle.XtConstraints(xt.chains(), expiresAt);
    var entry =
        new XtEntry(
            xts.size(), xt.id(), constraints, new XtStatus.Queued(0), Optional.empty(), false);
    xts.putIfAbsent(entry.id(), new Row(xt, signed, lane, rank, now, entry));
  }

  XtRequest request(XtId id) {
    return row(id).request;
  }

  @Override
  public void abort(XtId xt, Decision.AbortReason reason, Instant now) {
    if (row(xt).isCandidate()) {
      apply(List.of(row(xt).entry), new XtEvent.FailedSimulation(reason), now);
    }
  }

  void withdraw(XtId id, Instant now) {
    var row = xts.get(id);
    if (row != null) {
      var event = new XtEvent.WithdrawalRequested(row.entry.offeredIn().isPresent());
      apply(List.of(row.entry), event, now);
    }
  }

  void expire(Instant now) {
    var expired = entries(row -> row.isCandidate() && row.isExpiredAt(now));
    apply(expired, new XtEvent.ExpiryPassed(false), now);
  }

  /** Stores the effects of a batch, and returns the xTs that have changed. */
  List<XtEventApplier.XtChange> fold(RecordBatch batch, Instant now) {
    var affectedSuperblocks =
        superblocks.values().stream()
            .filter(each ->
                batch.superblocks.contains(each.hash())
                    || !batch.finalized.isEmpty()
                    || (each.built() && each.number().value() > batch.lastValid()))
            .toList();
    var fold =
        new XtEventApplier(
                lifecycle,
                entries(row ->
                    isAffected(row.entry, batch)
                        || (!batch.finalized.isEmpty()
                            && row.entry.status() instanceof XtStatus.Published)),
                affectedSuperblocks,
                inclusions.stream()
                    .filter(
                        each -> !finality.isEmpty() || batch.instances.contains(each.instance()))
                    .toList())
            .with(finality.values());
    openSlot = batch.openedSlot().orElse(openSlot);
    return save(fold.on(batch), now);
  }

  @Override
  public List<MarkedOffer> offered(Slot slot) {
    return offeredIn(slot).sorted(BY_RANK).map(MemoryQueueStore::offerOf).toList();
  }

  @Override
  public List<XtId> toWithdraw(Slot slot, boolean all) {
    return offeredIn(slot)
        .filter(row -> all || row.entry.status() instanceof XtStatus.Withdrawing)
        .map(row -> row.entry.id())
        .toList();
  }

  /** Answers as {@code OfferRepository.candidates} does. */
  @Override
  public List<WaitingXt> candidates(List<OfferPlanner.Room> rooms, Instant now) {
    var ready =
        xts.values().stream()
            .filter(row -> row.isCandidate() && !row.isExpiredAt(now))
            .filter(row -> openSlot.chains().containsAll(row.chains()))
            .filter(row -> row.hasWaitedIn(openSlot.slot()))
            .sorted(BY_RANK)
            .toList();
    return rooms.stream()
        .flatMap(room ->
            ready.stream()
                .filter(row -> row.lane == room.lane() && row.chains().contains(room.chain()))
                .limit(room.places()))
        .distinct()
        .map(row ->
            new WaitingXt(
                row.entry.id(), row.rank, row.chains(), row.queuedAt, row.lane, row.wasOffered))
        .toList();
  }

  @Override
  public List<MarkedOffer> mark(List<XtId> ids, Slot slot) {
    var rows = ids.stream().map(this::row).filter(Row::isCandidate).sorted(BY_RANK).toList();
    for (var row : rows) {
      var xt = row.entry;
      row.entry =
          new XtEntry(xt.seq(), xt.id(), xt.constraints(), xt.status(), Optional.of(slot), false);
      row.wasOffered = true;
    }
    return rows.stream().map(MemoryQueueStore::offerOf).toList();
  }

  private static boolean isAffected(XtEntry xt, RecordBatch batch) {
    return batch.xts.contains(xt.id())
        || xt.instance().filter(batch.inBlocks::contains).isPresent()
        || (batch.openedSlot().isPresent() && xt.offeredIn().isPresent())
        || superblockOf(xt.status())
            .filter(number -> batch.onL1.contains(number) || number.value() > batch.lastValid())
            .isPresent();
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
    save(new XtEventApplier(lifecycle, entries, List.of(), List.of()).applyToAll(event, now), now);
  }

  private List<XtEventApplier.XtChange> save(XtEventApplier fold, Instant now) {
    var changes = fold.changes();
    for (var change : changes) {
      var row = row(change.after().id());
      row.entry = change.after();
      reputations.apply(change, row.signed, now);
      if (ReputationBook.losesLane(change)) {
        row.lane = reputations.laneOf(row.signed, now);
        row.wasOffered = false;
      }
      for (var transition : change.transitions()) {
        if (transition.xt().status() instanceof XtStatus.Started(var attempts, var instance)) {
          row.attempts = attempts;
          row.lastStartedIn = instance.slot();
        } else if (transition.xt().status() instanceof XtStatus.Queued(var attempts)) {
          row.attempts = attempts;
        }
      }
    }
    fold.rewoundTo()
        .forEach((chain, head) ->
            inclusions.removeIf(
                each -> each.chain().equals(chain) && each.number().compareTo(head) > 0));
    fold.changedFinality().forEach(each -> finality.put(each.chain(), each));
    inclusions.addAll(fold.newInclusions());
    fold.superblocks().forEach(each -> superblocks.put(each.hash(), each));
    return changes;
  }

  private static MarkedOffer offerOf(Row row) {
    var xt = row.entry;
    var offer =
        new XtOffer(
            xt.offeredIn().orElseThrow(),
            row.attempts,
            row.request,
            xt.id(),
            row.rank,
            row.queuedAt,
            xt.constraints().expiresAt(),
            row.signed.signers(),
            row.lane);
    return new MarkedOffer(offer, xt.status() instanceof XtStatus.Queued);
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
