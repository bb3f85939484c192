package network.superblock.clients.simulation;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import java.time.Duration;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.ethereum.transaction.TransactionDecoding;

/**
 * Remembers the transactions that were decoded last. Each round and each draft repeats them, and
 * recovering a sender takes longer than running a transfer. Safe for many threads.
 */
final class DecodedTransactions {

  /** Users choose the size of a transaction, so the limit counts bytes. */
  private static final long MAX_BYTES = 4 << 20;

  private static final int BYTES_OF_AN_ENTRY = 512;

  /** A full cache favours what was often used, so finished xTs must leave it to the new ones. */
  private static final Duration KEPT_UNUSED = Duration.ofSeconds(5);

  private final LoadingCache<Bytes, TransactionDecoding> recent;

  DecodedTransactions(ChainId chain) {
    this.recent =
        Caffeine.newBuilder()
            .maximumWeight(MAX_BYTES)
            .<Bytes, TransactionDecoding>weigher((raw, _) -> BYTES_OF_AN_ENTRY + raw.size())
            .expireAfterAccess(KEPT_UNUSED)
            .executor(Runnable::run)
            .build(new TransactionDecoder(chain)::decode);
  }

  TransactionDecoding decode(Bytes raw) {
    return recent.get(raw);
  }
}
