package network.superblock.clients.simulation;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.time.Duration;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;

/**
 * Caches decoded transactions. Simulations repeat them often, and recovering a sender takes longer
 * than executing a transfer. Thread-safe.
 */
final class DecodedTransactions {

  /** The transaction cache's capacity, in bytes because users choose a transaction's size. */
  private static final long MAX_BYTES = 4 << 20;

  private static final int BYTES_OF_AN_ENTRY = 512;

  /**
   * How long an unused transaction stays in the cache of decoded transactions. The cache favours
   * frequently used entries, so without expiry those of finished xTs would crowd out new ones.
   */
  private static final Duration IDLE_EXPIRY = Duration.ofSeconds(5);

  private final LoadingCache<Bytes, TransactionDecoding> recent;

  DecodedTransactions(ChainId chain) {
    this.recent =
        Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .<Bytes, TransactionDecoding>weigher((raw, _) -> BYTES_OF_AN_ENTRY + raw.size())
            .expireAfterAccess(IDLE_EXPIRY)
            .executor(Runnable::run)
            .build(new TransactionDecoder(chain)::decode);
  }

  TransactionDecoding decode(Bytes raw) {
    return recent.get(raw);
  }
}
