package network.superblock.preconfirmation.storage;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.PendingCommitment.Missing;

/** A bounded in-memory store of preconfirmations. Its contents are lost on restart. */
public final class MemoryStorage implements PreconfirmationStorage {

  private static final int MAX_EVIDENCE = 1000;
  private static final int MAX_SEEN = 100_000;
  private static final int MAX_BOUND = 100_000;

  private static final Comparator<KnownCommitment> BY_SLOT =
      Comparator.comparing((KnownCommitment known) -> known.preconfirmation().submissionWindowEnd())
          .thenComparing(KnownCommitment::hash, Comparator.reverseOrder());

  private final SdkConfig.Caches caches;
  private final Map<Hash32, KnownCommitment> commitments = new HashMap<>();
  private final NavigableMap<UInt256, NavigableSet<KnownCommitment>> byNumber = new TreeMap<>();
  private final MemoryTxLists txLists;
  private final Map<SignedHash, PendingCommitment> pending = new LinkedHashMap<>();
  private final Map<MessageId, Instant> seen = new LruMap<>(MAX_SEEN);
  private final Map<PromiseKey, KnownCommitment> bound = new LruMap<>(MAX_BOUND);
  private final Deque<Equivocation> evidence = new ArrayDeque<>();
  private PreconfHead head = PreconfHead.NONE;
  private Optional<ConfirmedTip> tip = Optional.empty();

  public MemoryStorage(SdkConfig.Caches caches) {
    this.caches = caches;
    this.txLists = new MemoryTxLists(caches);
  }

  @Override
  public synchronized CommitmentWrite storeCommitment(
      KnownCommitment commitment, Optional<RawTxList> list) {
    var first = bound.get(commitment.promise());
    if (first != null && !first.hash().equals(commitment.hash())) {
      return new CommitmentWrite.Contradicts(first.signed());
    }
    // The transaction list's arrival time is a dummy value. It only determines expiry, and a list
    // does not expire while a preconfirmation references it.
    var stored =
        list.map(sent -> txLists.store(sent, Instant.EPOCH)).orElse(TxListWrite.ALREADY_STORED);
    if (stored == TxListWrite.STORAGE_FULL) {
      return new CommitmentWrite.StorageFull();
    }
    var withNewList = stored == TxListWrite.STORED;
    removePending(commitment);
    if (commitments.putIfAbsent(commitment.hash(), commitment) != null) {
      return new CommitmentWrite.AlreadyStored(withNewList);
    }
    bound.put(commitment.promise(), commitment);
    byNumber.computeIfAbsent(commitment.blockNumber(), _ -> new TreeSet<>(BY_SLOT)).add(commitment);
    var preconfirmation = commitment.preconfirmation();
    if (preconfirmation.namesTxList()) {
      txLists.refer(preconfirmation.rawTxListHash(), commitment.blockNumber());
    }
    raise(PreconfHead.of(preconfirmation));
    if (commitments.size() > caches.commitments()) {
      removeLowestBlock();
    }
    return new CommitmentWrite.Stored(head, withNewList);
  }

  private void raise(PreconfHead to) {
    var isBelowTip = tip.filter(at -> !to.blockNumber().isAfter(at.blockNumber())).isPresent();
    if (!isBelowTip && PreconfHead.BY_SLOT.compare(to, head) > 0) {
      head = to;
    }
  }

  @Override
  public synchronized Optional<KnownCommitment> commitment(Hash32 hash) {
    return Optional.ofNullable(commitments.get(hash));
  }

  @Override
  public synchronized List<KnownCommitment> commitments(UInt256 from, int limit) {
    var page = byNumber.tailMap(from, true).values().stream().limit(limit).toList();
    var last = Optional.ofNullable(byNumber.get(head.blockNumber())).map(NavigableSet::last);
    if (last.isEmpty()) {
      return page.stream().map(NavigableSet::last).toList();
    }
    // Two preconfirmations with the same block number mean a fork. Select the canonical ones by
    // following the parent hashes back from the head.
    if (page.stream().anyMatch(ofOneNumber -> ofOneNumber.size() > 1)) {
      return chainTo(last.get(), from).stream().limit(limit).toList();
    }
    return page.stream()
        .map(NavigableSet::last)
        .filter(known -> !known.blockNumber().isAfter(head.blockNumber()))
        .toList();
  }

  private List<KnownCommitment> chainTo(KnownCommitment last, UInt256 from) {
    var chain = new TreeMap<UInt256, KnownCommitment>();
    var next = Optional.of(last);
    while (next.isPresent() && next.get().blockNumber().compareTo(from) >= 0) {
      var known = next.get();
      chain.putIfAbsent(known.blockNumber(), known);
      next = commitment(known.parent());
    }
    return List.copyOf(chain.values());
  }

  @Override
  public synchronized List<KnownCommitment> allFrom(UInt256 from) {
    return byNumber.tailMap(from, true).values().stream().flatMap(NavigableSet::stream).toList();
  }

  @Override
  public synchronized void rewind(ReorgChanges rewind) {
    for (var known : List.copyOf(commitments.values())) {
      var missing = rewind.waiting().get(known.hash());
      if (missing != null || rewind.gone().contains(known.hash())) {
        remove(known, Optional.of(rewind.since()));
      }
      if (missing != null) {
        pending.putIfAbsent(
            SignedHash.of(known), new PendingCommitment(known, missing, "", rewind.since()));
      }
    }
    head = rewind.head();
  }

  @Override
  public synchronized Optional<KnownCommitment> latestBelow(UInt256 blockNumber) {
    return Optional.ofNullable(byNumber.lowerEntry(blockNumber)).map(it -> it.getValue().last());
  }

  @Override
  public synchronized TxListWrite storeTxList(RawTxList txList, Instant now) {
    return txLists.store(txList, now);
  }

  @Override
  public synchronized Optional<ByteString> txList(Hash32 hash) {
    return txLists.body(hash);
  }

  @Override
  public synchronized List<Hash32> missingTxLists(int limit) {
    return txLists.missing(limit);
  }

  @Override
  public synchronized PreconfHead head() {
    return head;
  }

  @Override
  public synchronized Optional<ConfirmedTip> confirmedTip() {
    return tip;
  }

  @Override
  public synchronized void setConfirmedTip(ConfirmedTip newTip) {
    tip = Optional.of(newTip);
    if (newTip.blockNumber().isAfter(head.blockNumber())) {
      head = new PreconfHead(newTip.blockNumber(), UInt256.ZERO);
    }
  }

  @Override
  public synchronized boolean hasSeen(MessageId id, Instant now) {
    var until = seen.get(id);
    return until != null && now.isBefore(until);
  }

  @Override
  public synchronized void markSeen(MessageId id, Instant until) {
    seen.put(id, until);
  }

  @Override
  public synchronized void addPending(PendingCommitment waiting) {
    var key = SignedHash.of(waiting.commitment());
    if (pending.computeIfPresent(key, (_, old) -> old.waitingFor(waiting.missing())) != null) {
      return;
    }
    var ofPeer = pending.values().stream().filter(it -> it.peer().equals(waiting.peer())).toList();
    if (ofPeer.size() >= caches.pendingPerPeer()) {
      removePending(ofPeer.getFirst().commitment());
    }
    while (pending.size() >= caches.pending()) {
      pending.remove(pending.keySet().iterator().next());
    }
    pending.put(key, waiting);
  }

  @Override
  public synchronized List<PendingCommitment> pendingChildren(Hash32 parent) {
    return pending(it -> it.commitment().parent().equals(parent)).toList();
  }

  @Override
  public synchronized List<PendingCommitment> pendingReady(int limit) {
    return pending(it -> it.missing() == Missing.PARENT && hasParent(it.commitment()))
        .limit(limit)
        .toList();
  }

  private boolean hasParent(KnownCommitment child) {
    return commitments.containsKey(child.parent())
        || (tip.isPresent() && confirmedNumber().next().equals(child.blockNumber()));
  }

  @Override
  public synchronized List<PendingCommitment> pendingSchedule(int skipped, int limit) {
    return pending(it -> it.missing() == Missing.SCHEDULE).skip(skipped).limit(limit).toList();
  }

  private Stream<PendingCommitment> pending(Predicate<PendingCommitment> test) {
    return pending.values().stream()
        .filter(test)
        .sorted(Comparator.comparing(it -> it.commitment().blockNumber()));
  }

  @Override
  public synchronized void removePending(KnownCommitment commitment) {
    pending.remove(SignedHash.of(commitment));
  }

  @Override
  public synchronized void prunePending(Optional<UInt256> upTo, Instant since) {
    pending.values().removeIf(it -> it.since().isBefore(since));
    if (upTo.isPresent()) {
      pending.values().removeIf(it -> !it.commitment().blockNumber().isAfter(upTo.get()));
    }
  }

  @Override
  public synchronized void addEvidence(Equivocation equivocation) {
    if (evidence.contains(equivocation)) {
      return;
    }
    evidence.addFirst(equivocation);
    if (evidence.size() > MAX_EVIDENCE) {
      evidence.removeLast();
    }
  }

  @Override
  public synchronized List<Equivocation> evidence(int limit) {
    return evidence.stream().limit(limit).toList();
  }

  @Override
  public synchronized void prune(UInt256 below, Instant now) {
    while (!byNumber.isEmpty() && byNumber.firstKey().compareTo(below) < 0) {
      removeLowestBlock();
    }
    txLists.expireUnreferenced(now);
    var time = UInt256.of(Math.max(now.getEpochSecond(), 0));
    bound
        .keySet()
        .removeIf(promise ->
            promise.blockNumber().compareTo(below) < 0 && !promise.windowEnd().isAfter(time));
  }

  @Override
  public synchronized void pruneSeen(Instant now) {
    seen.values().removeIf(until -> !now.isBefore(until));
  }

  @Override
  public synchronized StorageSize size() {
    return new StorageSize(commitments.size(), txLists.count(), txLists.bytes(), pending.size());
  }

  private void removeLowestBlock() {
    for (var known : List.copyOf(byNumber.firstEntry().getValue())) {
      remove(known, Optional.empty());
    }
  }

  private void remove(KnownCommitment known, Optional<Instant> listStaysFrom) {
    commitments.remove(known.hash());
    var rivals = Objects.requireNonNull(byNumber.get(known.blockNumber()));
    rivals.remove(known);
    if (rivals.isEmpty()) {
      byNumber.remove(known.blockNumber());
    }
    txLists.release(known.preconfirmation().rawTxListHash(), listStaysFrom);
  }

  /**
   * Identifies a preconfirmation that awaits validation. Its hash alone is not enough, because the
   * hash does not cover the signature, and anyone can sign the same content.
   */
  private record SignedHash(Hash32 hash, Address signer) {
    static SignedHash of(KnownCommitment known) {
      return new SignedHash(known.hash(), known.signer());
    }
  }
}
