package network.superblock.protocol.message;

import java.nio.ByteBuffer;
import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A short hash of a leg's event logs. When a bundle fails, the sequencer compares these hashes with
 * those from the queue's simulation, to find the xT that behaved differently. See
 * docs/spec/sequencer.md, "Griefers".
 */
public record LogsDigest(long value) {

  public static final LogsDigest UNKNOWN = new LogsDigest(0);

  /** Hashes the logs of all transactions of a leg, in order. */
  public static LogsDigest of(List<ContractLog> logs) {
    var hasher = new Keccak256();
    for (var log : logs) {
      hasher.update(log.contract().bytes()).update((byte) log.topics().size());
      log.topics().forEach(topic -> hasher.update(topic.bytes()));
      hasher.update(AbiWord.of(log.data().size()).bytes()).update(log.data());
    }
    return new LogsDigest(ByteBuffer.wrap(Hash32.of(hasher.digest()).toArray()).getLong());
  }

  /** Returns true if both hashes of a leg's logs are known and differ. */
  public boolean contradicts(LogsDigest other) {
    return !equals(UNKNOWN) && !other.equals(UNKNOWN) && !equals(other);
  }
}
