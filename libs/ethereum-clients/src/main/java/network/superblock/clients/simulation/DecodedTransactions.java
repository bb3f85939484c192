package network.superblock.clients.simulation;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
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

  private final TransactionDecoder decoder;
  private final SequencedMap<Bytes, TransactionDecoding> recent = new LinkedHashMap<>();
  private long bytes;

  DecodedTransactions(ChainId chain) {
    this.decoder = new TransactionDecoder(chain);
  }

  synchronized TransactionDecoding decode(Bytes raw) {
    var decoding = recent.get(raw);
    if (decoding == null) {
      decoding = decoder.decode(raw);
      bytes += BYTES_OF_AN_ENTRY + raw.size();
    }
    recent.putLast(raw, decoding);
    while (bytes > MAX_BYTES) {
      bytes -= BYTES_OF_AN_ENTRY + recent.pollFirstEntry().getKey().size();
    }
    return decoding;
  }
}
