package network.superblock.protocol.block;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A block's inputs other than its transactions, such as its parent and timestamp. A candidate block
 * has the same attributes as the real block that is later built on the same parent.
 *
 * @param timestamp the block's time in whole seconds, which is also when it is due to be built
 * @param randomness what contracts read as {@code prevrandao}
 * @param op the payload attributes from op-node; empty for a standalone rollup
 */
public record BlockAttributes(
    BlockRef parent,
    Instant timestamp,
    Address feeRecipient,
    Hash32 randomness,
    Optional<OpAttributes> op) {

  /** Creates the attributes of a standalone rollup's block. */
  public BlockAttributes(
      BlockRef parent, Instant timestamp, Address feeRecipient, Hash32 randomness) {
    this(parent, timestamp, feeRecipient, randomness, Optional.empty());
  }

  /**
   * Returns the attributes of a standalone rollup's next block. Its randomness is predictable:
   * Keccak-256 of the parent's hash and the block's number as eight little-endian bytes. We use
   * this formula because anvil hard-codes it.
   */
  public static BlockAttributes after(BlockRef parent, Instant timestamp, Address feeRecipient) {
    var number = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    number.putLong(parent.number().next().value());
    var randomness = Keccak256.hash(parent.hash().bytes().concat(Bytes.of(number.array())));
    return new BlockAttributes(parent, timestamp, feeRecipient, randomness);
  }

  /** Counts the transactions in op-node's payload attributes; zero on a standalone rollup. */
  public int depositCount() {
    return op.map(it -> it.deposits().size()).orElse(0);
  }

  public BlockNumber number() {
    return parent.number().next();
  }
}
