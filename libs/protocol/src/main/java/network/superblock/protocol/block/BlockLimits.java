package network.superblock.protocol.block;

import java.util.Optional;

/**
 * Size limits under which every valid block can be read, sent and accepted. See
 * docs/spec/block-store.md, "The size of a block".
 */
public final class BlockLimits {

  /** The minimum gas per transaction byte: the cost of a zero calldata byte (EIP-7623). */
  private static final int MIN_GAS_PER_BYTE = 10;

  /** The highest block gas limit with which a rollup can take part in xTs. */
  public static final long MAX_GAS_LIMIT = 160_000_000;

  /** The maximum size of a block, including its execution requests and receipts. */
  public static final long MAX_BYTES = MAX_GAS_LIMIT / MIN_GAS_PER_BYTE + (1 << 19);

  /**
   * The maximum size in bytes of a Kafka record. It fits the largest block, uncompressed, plus half
   * a MiB of Merkle proofs.
   */
  public static final int RECORD_BYTES = (int) Math.ceilDiv(MAX_BYTES + (1 << 19), 1 << 20) << 20;

  /**
   * The maximum number of blocks that a sequencer may have sent to the block store without getting
   * a verdict. See docs/spec/sequencer.md, Q10.
   */
  public static final int WINDOW = 64;

  /** A sequencer stops sending blocks while those that await a verdict total this many bytes. */
  public static final long WINDOW_BYTES = 32 << 20;

  private BlockLimits() {}

  /** Returns an error message if the gas limit is too high for the rollup to take part in xTs. */
  public static Optional<String> checkGasLimit(long gasLimit) {
    return gasLimit <= MAX_GAS_LIMIT
        ? Optional.empty()
        : Optional.of(
            ("the rollup gets no xTs, because a block with its gas limit of %d may be too large for"
                    + " the network: lower the limit to %d or less (geth: --miner.gaslimit;"
                    + " OP Stack: setGasLimit of SystemConfig)")
                .formatted(gasLimit, MAX_GAS_LIMIT));
  }
}
