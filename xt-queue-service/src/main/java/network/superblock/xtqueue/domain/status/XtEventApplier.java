package network.superblock.xtqueue.domain.status;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.xtqueue.domain.status.XtEvent.FinalizedOnL1;
import network.superblock.xtqueue.domain.status.XtEvent.PublishedOnL1;
import network.superblock.xtqueue.domain.status.XtEvent.ReorgedOut;

/**
 * Applies events to the xTs loaded by one database transaction, and tracks the changes to persist.
 * Uses each record's own timestamp, so replaying the log is deterministic.
 */
public final class XtEventApplier {

  /** An xT whose row must be updated: its status changed, or it is no longer offered. */
  public record XtChange(XtEntry before, XtEntry after, List<XtTransition> transitions) {}

  private final XtLifecycle lifecycle;
  private final Map<XtId, XtEntry> loaded = new LinkedHashMap<>();
  private final Map<XtId, XtEntry> entries = new HashMap<>();
  private final Map<Hash32, SuperblockEntry> superblocks = new TreeMap<>();
  private final Map<InstanceId, Set<XtId>> xtsByInstance = new HashMap<>();
  private final Map<InstanceId, Set<Inclusion>> inclusions = new HashMap<>();
  private final List<Inclusion> newInclusions = new ArrayList<>();
  private final List<XtTransition> transitions = new ArrayList<>();
  private final Map<ChainId, RollupFinality> finality = new TreeMap<>();
  private final Map<ChainId, RollupFinality> changedFinality = new TreeMap<>();
  private final SortedMap<ChainId, BlockNumber> rewoundTo = new TreeMap<>();

  public XtEventApplier(
      XtLifecycle lifecycle,
      Collection<XtEntry> xts,
      Collection<SuperblockEntry> superblocks,
      Collection<Inclusion> inclusions) {
    this.lifecycle = lifecycle;
    for (var xt : xts) {
      loaded.put(xt.id(), xt);
      xt.instance().ifPresent(instance -> xtsOf(instance).add(xt.id()));
    }
    entries.putAll(loaded);
    superblocks.forEach(this::put);
    inclusions.forEach(each -> inclusionsOf(each.instance()).add(each));
  }

  /**
   * Sets each OP rollup's finalized block, which can make xTs final. The superblocks and blocks of
   * those xTs must already have been loaded from the database.
   */
  public XtEventApplier with(Collection<RollupFinality> rollups) {
    rollups.forEach(each -> finality.put(each.chain(), each));
    return this;
  }

  public XtEventApplier on(RecordBatch batch) {
    for (var record : batch.records) {
      on(record.message(), record.at());
    }
    return this;
  }

  private void on(ProtocolMessage message, Instant at) {
    switch (message) {
      case StartSlot start -> open(start.opening().slot(), at);
      case RollBackAndStartSlot start -> {
        rollBack(start.opening().ledger().number(), at);
        open(start.opening().slot(), at);
      }
      case StartSc start -> start.bundle().ids().forEach(id -> start(id, start.instance(), at));
      case SlotRecord.Decided decided -> decide(decided, at);
      case SlotClosed(_, Outcome.Built built, _) -> settle(built, at);
      case BlockVerdict.Accepted block -> accept(block, at);
      case BlockVerdict.Rewound rewind -> rewind(rewind, at);
      case BlockVerdict.Broken broken ->
          broken
              .xts()
              .forEach(each ->
                  apply(
                      each.xt(),
                      new XtEvent.BrokeOn(
                          broken.instance(), broken.chain(), broken.hash(), each.detail()),
                      at));
      case BlockVerdict.Finalized(var chain, var block) -> finalizeUpTo(chain, block.number(), at);
      case SuperblockStatus status -> {
        var known = superblocks.get(status.hash());
        update(
            new SuperblockEntry(
                status.hash(),
                status.number(),
                known != null && known.built(),
                Optional.of(status)),
            at);
      }
      default -> throw new IllegalArgumentException("no batch holds " + message);
    }
  }

  /** Applies an event to every xT that this database transaction has loaded. */
  public XtEventApplier applyToAll(XtEvent event, Instant at) {
    for (var id : loaded.keySet()) {
      apply(id, event, at);
    }
    return this;
  }

  /** Cancels every xT that was loaded for this database transaction. */
  public XtEventApplier cancelAll(Instant at) {
    for (var id : loaded.keySet()) {
      apply(id, new XtEvent.CancellationRequested(entry(id).offeredIn().isPresent()), at);
    }
    return this;
  }

  public List<XtChange> changes() {
    var byXt = transitions.stream().collect(groupingBy(each -> each.xt().id()));
    var changes = new ArrayList<XtChange>();
    loaded.forEach((id, before) -> {
      if (byXt.containsKey(id) || !entry(id).offeredIn().equals(before.offeredIn())) {
        changes.add(new XtChange(before, entry(id), byXt.getOrDefault(id, List.of())));
      }
    });
    return changes;
  }

  /** Returns an xT's state after the events applied so far. The xT must have been loaded. */
  public XtEntry entry(XtId id) {
    return requireNonNull(entries.get(id));
  }

  public List<XtTransition> transitions() {
    return transitions;
  }

  public List<Inclusion> newInclusions() {
    return newInclusions;
  }

  /** Lists the OP rollups that have finalized a block or have rewound. */
  public Collection<RollupFinality> changedFinality() {
    return changedFinality.values();
  }

  /**
   * Returns the new head of each rewound rollup. The caller must delete the stored xT inclusions
   * above that head before it stores new ones.
   */
  public SortedMap<ChainId, BlockNumber> rewoundTo() {
    return rewoundTo;
  }

  public Collection<SuperblockEntry> superblocks() {
    return superblocks.values();
  }

  /** Clears the xTs' "offered" flags when a new slot opens, as an offer is valid for one slot. */
  private void open(Slot slot, Instant at) {
    for (var id : loaded.keySet()) {
      if (!entry(id).offeredIn().orElse(slot).equals(slot)) {
        entries.put(id, entry(id).notOffered());
        apply(id, new XtEvent.SlotStarted(), at);
      }
    }
  }

  private void start(XtId id, InstanceId instance, Instant at) {
    if (!entries.containsKey(id)) {
      return;
    }
    apply(id, new XtEvent.StartedAs(instance), at);
    xtsOf(instance).add(id);
    // Apply the block inclusions already known for this xT. They come from another Kafka topic, so
    // they may have been read before the record that starts the xT.
    for (var inclusion : inclusionsOf(instance)) {
      include(id, inclusion, at);
    }
  }

  /**
   * Applies a commit or abort to a bundle's xTs. They stop counting as offered to the publisher,
   * unless the queue will retry them in another bundle of this slot.
   */
  private void decide(SlotRecord.Decided decided, Instant at) {
    for (var id : decided.xts()) {
      // A pre-committed instance may be decided after its slot, whose end the xT has then missed.
      var hasOutlastedOffer =
          entries.containsKey(id)
              && entry(id).status() instanceof XtStatus.Started
              && entry(id).offeredIn().isEmpty();
      if (!decided.defersXts()) {
        entries.computeIfPresent(id, (_, entry) -> entry.notOffered());
      }
      apply(id, XtEvent.of(decided), at);
      if (hasOutlastedOffer) {
        apply(id, new XtEvent.SlotStarted(), at);
      }
    }
  }

  private void accept(BlockVerdict.Accepted block, Instant at) {
    if (block.rewinds() < finalityOf(block.chain()).rewinds()) {
      return;
    }
    for (var instance : block.xts()) {
      var inclusion =
          new Inclusion(
              instance.slot(),
              instance.sequence(),
              block.chain(),
              block.head().number(),
              block.hash());
      if (!inclusionsOf(instance).add(inclusion)) {
        continue;
      }
      newInclusions.add(inclusion);
      for (var id : xtsOf(instance)) {
        include(id, inclusion, at);
      }
    }
  }

  private void include(XtId id, Inclusion in, Instant at) {
    if (entry(id).instance().equals(Optional.of(in.instance()))) {
      apply(id, new XtEvent.IncludedIn(in.instance(), in.chain(), in.block()), at);
    }
  }

  private void rewind(BlockVerdict.Rewound rewind, Instant at) {
    var chain = rewind.chain();
    var known = finalityOf(chain);
    if (rewind.rewinds() <= known.rewinds()) {
      return;
    }
    put(new RollupFinality(chain, known.finalized(), rewind.rewinds()));
    var head = rewind.head().number();
    rewoundTo.merge(chain, head, BinaryOperator.minBy(Comparator.naturalOrder()));
    Predicate<Inclusion> isDropped =
        each -> each.chain().equals(chain) && each.number().compareTo(head) > 0;
    inclusions.values().forEach(each -> each.removeIf(isDropped));
    newInclusions.removeIf(isDropped);
    for (var bundle : rewind.lost().values()) {
      bundle.xts().forEach(id -> apply(id, new XtEvent.LostOn(chain), at));
    }
  }

  private void finalizeUpTo(ChainId chain, BlockNumber block, Instant at) {
    var known = finalityOf(chain);
    if (block.compareTo(known.finalized()) < 0) {
      return;
    }
    put(new RollupFinality(chain, block, known.rewinds()));
    for (var superblock : List.copyOf(superblocks.values())) {
      if (superblock.onL1().orElse(null) instanceof SuperblockStatus.Finalized) {
        update(superblock, at);
      }
    }
  }

  /**
   * Marks the xTs of a finalized superblock as FINALIZED. An xT keeps the status PUBLISHED while an
   * OP rollup's reorg can still drop one of its legs.
   */
  private void finalizeXts(SuperblockStatus.Finalized superblock, Instant at) {
    var finalized = new FinalizedOnL1(superblock.number(), superblock.l1Transaction());
    var published = new PublishedOnL1(superblock.number(), superblock.l1Transaction());
    for (var id : loaded.keySet()) {
      apply(id, areLegsFinalized(entry(id)) ? finalized : published, at);
    }
  }

  private boolean areLegsFinalized(XtEntry xt) {
    var blocks = xt.instance().map(inclusions::get).orElse(Set.of());
    return xt.constraints().participants().stream()
        .filter(finality::containsKey)
        .allMatch(chain ->
            blocks.stream()
                .anyMatch(each ->
                    each.chain().equals(chain)
                        && each.number().compareTo(finalityOf(chain).finalized()) <= 0));
  }

  private RollupFinality finalityOf(ChainId chain) {
    return finality.getOrDefault(chain, new RollupFinality(chain, new BlockNumber(0), 0));
  }

  private void settle(Outcome.Built built, Instant at) {
    for (var bundle : built.xts().entrySet()) {
      for (var id : bundle.getValue().ids()) {
        apply(id, new XtEvent.SettledBy(bundle.getKey(), built.number()), at);
      }
    }
    var known = superblocks.get(built.hash());
    update(
        new SuperblockEntry(
            built.hash(), built.number(), true, known == null ? Optional.empty() : known.onL1()),
        at);
  }

  private void rollBack(SuperblockNumber lastValid, Instant at) {
    for (var each : List.copyOf(superblocks.values())) {
      if (each.number().compareTo(lastValid) > 0) {
        put(new SuperblockEntry(each.hash(), each.number(), false, each.onL1()));
      }
    }
    applyToAll(new XtEvent.RolledBackTo(lastValid), at);
  }

  private void update(SuperblockEntry superblock, Instant at) {
    put(superblock);
    if (!superblock.built() || superblock.onL1().isEmpty()) {
      return;
    }
    switch (superblock.onL1().get()) {
      // The superblock's L1 transaction is sent but not mined, so its xTs keep their status.
      case SuperblockStatus.Sent _ -> {}
      case SuperblockStatus.Included s ->
          applyToAll(new PublishedOnL1(s.number(), s.l1Transaction()), at);
      case SuperblockStatus.Finalized s -> finalizeXts(s, at);
      case SuperblockStatus.Reorged s -> applyToAll(new ReorgedOut(s.number()), at);
    }
  }

  private void apply(XtId id, XtEvent event, Instant at) {
    var before = entries.get(id);
    if (before == null) {
      return;
    }
    var status = lifecycle.on(before.status(), event, before.constraints(), at);
    if (status.equals(before.status())) {
      return;
    }
    entries.put(id, before.with(status));
    // Add a block inclusion to the xT's history only if it changes the xT's status.
    if (!(event instanceof XtEvent.IncludedIn) || status.getClass() != before.status().getClass()) {
      transitions.add(new XtTransition(entry(id), event, at));
    }
  }

  private void put(SuperblockEntry superblock) {
    superblocks.put(superblock.hash(), superblock);
  }

  private void put(RollupFinality rollup) {
    finality.put(rollup.chain(), rollup);
    changedFinality.put(rollup.chain(), rollup);
  }

  private Set<XtId> xtsOf(InstanceId instance) {
    return xtsByInstance.computeIfAbsent(instance, _ -> new LinkedHashSet<>());
  }

  private Set<Inclusion> inclusionsOf(InstanceId instance) {
    return inclusions.computeIfAbsent(instance, _ -> new LinkedHashSet<>());
  }
}
