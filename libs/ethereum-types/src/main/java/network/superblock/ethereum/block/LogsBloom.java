package network.superblock.ethereum.block;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;

/**
 * The bloom filter of a receipt's or a block's logs. See the Yellow Paper, "Transaction Receipt".
 */
public final class LogsBloom {

  static final int BYTES = 256;

  private LogsBloom() {}

  /** Returns the 256-byte bloom filter of the logs' addresses and topics. */
  public static Bytes of(List<ContractLog> logs) {
    var bloom = new byte[BYTES];
    logs.stream()
        .flatMap(log ->
            Stream.concat(
                Stream.of(log.contract().bytes()), log.topics().stream().map(Hash32::bytes)))
        .flatMapToInt(LogsBloom::bitsOf)
        .forEach(bit -> bloom[BYTES - 1 - bit / 8] |= (byte) (1 << (bit % 8)));
    return Bytes.of(bloom);
  }

  static boolean mayHold(Bytes bloom, Bytes item) {
    return bitsOf(item).allMatch(bit -> (bloom.get(BYTES - 1 - bit / 8) & (1 << (bit % 8))) != 0);
  }

  private static IntStream bitsOf(Bytes item) {
    var hash = Keccak256.hash(item).bytes();
    return IntStream.of(0, 2, 4).map(i -> ((hash.get(i) & 0x07) << 8) | (hash.get(i + 1) & 0xff));
  }
}
