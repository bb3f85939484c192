package network.superblock.preconfirmation.storage;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;
import org.jspecify.annotations.Nullable;

/** Stores transaction lists up to a byte limit, reference-counted by preconfirmations. */
final class MemoryTxLists {

  private final long capacity;
  private final Duration unreferencedTtl;
  private final Map<Hash32, StoredList> entries = new LinkedHashMap<>();
  private final NavigableSet<MissingList> missing =
      new TreeSet<>(Comparator.comparing(MissingList::block).thenComparing(MissingList::hash));
  private long bytes;

  private static final class StoredList {
    int references;
    UInt256 lowestBlock = UInt256.ZERO;
    Instant unreferencedSince = Instant.EPOCH;
    @Nullable ByteString body;

    int charge() {
      return body == null ? 0 : body.size() + SdkConfig.Caches.LIST_OVERHEAD;
    }
  }

  /** A transaction list not yet received, and the lowest preconfirmed block that needs it. */
  private record MissingList(UInt256 block, Hash32 hash) {}

  MemoryTxLists(SdkConfig.Caches caches) {
    this.capacity = caches.txListBytes();
    this.unreferencedTtl = caches.pendingTtl();
  }

  void refer(Hash32 hash, UInt256 block) {
    var entry = entries.computeIfAbsent(hash, _ -> new StoredList());
    if (entry.references++ > 0 && block.compareTo(entry.lowestBlock) >= 0) {
      return;
    }
    missing.remove(new MissingList(entry.lowestBlock, hash));
    entry.lowestBlock = block;
    if (entry.body == null) {
      missing.add(new MissingList(block, hash));
    }
  }

  /**
   * Decrements a transaction list's reference count, and deletes the list when that reaches zero.
   *
   * @param stays if present, the unreferenced list is kept, and its expiry is counted from this
   *     time
   */
  void release(Hash32 hash, Optional<Instant> stays) {
    var entry = entries.get(hash);
    if (entry == null || --entry.references > 0) {
      return;
    }
    missing.remove(new MissingList(entry.lowestBlock, hash));
    if (stays.isEmpty() || entry.body == null) {
      remove(hash);
    } else {
      entry.unreferencedSince = stays.get();
    }
  }

  /** Deletes expired transaction lists that no preconfirmation references. */
  void expireUnreferenced(Instant now) {
    var since = now.minus(unreferencedTtl);
    for (var entry : Map.copyOf(entries).entrySet()) {
      if (entry.getValue().references == 0 && entry.getValue().unreferencedSince.isBefore(since)) {
        remove(entry.getKey());
      }
    }
  }

  TxListWrite store(RawTxList txList, Instant now) {
    var known = entries.get(txList.hash());
    if (known != null && known.body != null) {
      return TxListWrite.ALREADY_STORED;
    }
    if (!ensureCapacity(txList.txList().size() + SdkConfig.Caches.LIST_OVERHEAD)) {
      return TxListWrite.STORAGE_FULL;
    }
    var entry = entries.computeIfAbsent(txList.hash(), _ -> new StoredList());
    entry.body = txList.txList();
    entry.unreferencedSince = now;
    missing.remove(new MissingList(entry.lowestBlock, txList.hash()));
    bytes += entry.charge();
    return TxListWrite.STORED;
  }

  Optional<ByteString> body(Hash32 hash) {
    var entry = entries.get(hash);
    return entry == null ? Optional.empty() : Optional.ofNullable(entry.body);
  }

  List<Hash32> missing(int limit) {
    return missing.stream().limit(limit).map(MissingList::hash).toList();
  }

  long count() {
    return entries.values().stream().filter(entry -> entry.body != null).count();
  }

  long bytes() {
    return bytes;
  }

  private boolean ensureCapacity(int size) {
    var free = capacity - bytes;
    var leaving = new ArrayList<Hash32>();
    for (var entry : entries.entrySet()) {
      if (free >= size) {
        break;
      }
      if (entry.getValue().references > 0) {
        continue;
      }
      leaving.add(entry.getKey());
      free += entry.getValue().charge();
    }
    if (free < size) {
      return false;
    }
    leaving.forEach(this::remove);
    return true;
  }

  private void remove(Hash32 hash) {
    var entry = entries.remove(hash);
    if (entry != null) {
      bytes -= entry.charge();
    }
  }
}
