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
 * The inputs of a block other than its transactions. They are fixed once the parent is the head, so
 * a candidate block has the same attributes as the block that is then built at its height.
 *
 * @param timestamp in whole seconds; the block is due when the clock reaches it
 * @param randomness what contracts read as {@code prevrandao}
 * @param op all of op-node's attributes; empty for a standalone rollup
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
   * Returns the next block's attributes for a chain without a beacon. The randomness is
   * predictable. It follows anvil's formula, which cannot be changed: Keccak-256 of the parent's
   * hash and the block's number as eight little-endian bytes.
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
