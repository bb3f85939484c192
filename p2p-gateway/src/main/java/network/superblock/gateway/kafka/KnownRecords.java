package network.superblock.gateway.kafka;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.gateway.postgres.KafkaRecordRepository;
import network.superblock.libp2p.wire.LruMap;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.service.postgres.JsonRows;

/** Tracks which of a chain's preconfirmations and transaction lists are in Kafka. Blocking. */
final class KnownRecords {

  private final ChainId chain;
  private final Optional<KafkaRecordRepository> table;
  private final Duration retention;
  private final InstantSource clock;
  private final Map<Hash32, Instant> recent;
  private final Set<Hash32> unsaved = new HashSet<>();
  private Instant nextPruning = Instant.MIN;

  /** Creates a tracker of the messages that Kafka has. Without a table, it uses only memory. */
  KnownRecords(
      ChainId chain,
      Optional<KafkaRecordRepository> table,
      Duration retention,
      InstantSource clock) {
    this.chain = chain;
    this.table = table;
    this.retention = retention;
    this.clock = clock;
    this.recent = new LruMap<>(table.isPresent() ? 1024 : 100_000);
  }

  /**
   * Returns a preconfirmation's deduplication id. It covers the signature, so that a forged copy
   * cannot suppress the real one.
   */
  static Hash32 idOf(SignedCommitment signed) {
    return Hash32.of(Keccak256.hash(signed.encode().toByteArray()));
  }

  /** Marks preconfirmations or transaction lists as present in Kafka, in memory until saved. */
  synchronized void add(Collection<Hash32> ids) {
    if (table.isPresent()) {
      unsaved.addAll(uncached(ids));
    }
    var now = clock.instant();
    ids.forEach(id -> recent.putIfAbsent(id, now));
  }

  /** Persists the ids of newly seen Kafka records, and deletes ids older than Kafka's retention. */
  synchronized void save() {
    var now = clock.instant();
    table.ifPresent(
        it -> new JsonRows(unsaved).ifAny(rows -> it.add(chain, rows, now)).blockLast());
    unsaved.clear();
    if (now.isBefore(nextPruning)) {
      return;
    }
    recent.values().removeIf(now.minus(retention)::isAfter);
    table.ifPresent(it -> it.prune(chain, now.minus(retention)).block());
    nextPruning = now.plus(Duration.ofMinutes(1));
  }

  /** Filters a list of message ids down to those not known to be in Kafka, keeping their order. */
  synchronized List<Hash32> unknown(Collection<Hash32> ids) {
    var unknown = new ArrayList<>(uncached(ids));
    if (unknown.isEmpty() || table.isEmpty()) {
      return unknown;
    }
    for (var row : table.get().among(chain, new JsonRows(ids)).toIterable()) {
      unknown.remove(row.id());
    }
    return unknown;
  }

  private List<Hash32> uncached(Collection<Hash32> ids) {
    return ids.stream().filter(id -> !recent.containsKey(id) && !unsaved.contains(id)).toList();
  }
}
