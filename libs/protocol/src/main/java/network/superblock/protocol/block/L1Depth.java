package network.superblock.protocol.block;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.transaction.Deposit;

/**
 * Measures the age of an OP block's L1 origin. See docs/spec/op-stack.md, "The depth of the L1
 * origin".
 */
public final class L1Depth {

  /**
   * The byte offset of the L1 origin's timestamp in the calldata of an OP block's L1 attributes
   * transaction, since the Ecotone fork.
   */
  private static final int TIMESTAMP_AT = 20;

  private L1Depth() {}

  /**
   * Returns the age of an OP block's L1 origin at {@code time}, in whole seconds. Returns zero if
   * the origin is newer than that, or if the block lacks the L1 attributes transaction.
   */
  public static Duration of(List<Bytes> transactions, Instant time) {
    try {
      var input =
          transactions.isEmpty() ? Bytes.EMPTY : Deposit.decode(transactions.getFirst()).input();
      if (input.size() < TIMESTAMP_AT + Long.BYTES) {
        return Duration.ZERO;
      }
      var origin = ByteBuffer.wrap(input.toArray()).getLong(TIMESTAMP_AT);
      return Duration.ofSeconds(origin < 0 ? 0 : Math.max(0, time.getEpochSecond() - origin));
    } catch (MalformedRlpException _) {
      return Duration.ZERO;
    }
  }
}
