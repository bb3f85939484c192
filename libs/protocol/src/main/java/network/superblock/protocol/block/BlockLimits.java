package network.superblock.protocol.block;

import java.util.Optional;

/**
 * The sizes up to which the network can read, send and accept every valid block. See
 * docs/spec/block-store.md, "The size of a block".
 */
public final class BlockLimits {

  /** No byte of a transaction costs less gas than a zero of its calldata (EIP-7623). */
  private static final int GAS_OF_A_BYTE = 10;

  /** The highest gas limit of a chain that gets xTs. */
  public static final long MAX_GAS_LIMIT = 160_000_000;

  /** The most bytes of a block with its requests and receipts. */
  public static final long MAX_BYTES = MAX_GAS_LIMIT / GAS_OF_A_BYTE + (1 << 19);

  /**
   * The most bytes of a record, in whole MiB. It holds the largest block and half a MiB of proofs,
   * even if nothing can be compressed.
   */
  public static final int RECORD_BYTES = (int) Math.ceilDiv(MAX_BYTES + (1 << 19), 1 << 20) << 20;

  /** At most this many blocks of a rollup wait for a verdict. See docs/spec/sequencer.md, Q10. */
  public static final int WINDOW = 64;

  /** A sequencer also sends no further block while the waiting ones have this many bytes. */
  public static final long WINDOW_BYTES = 32 << 20;

  private BlockLimits() {}

  /** Says why a chain with this gas limit gets no xTs; empty if all its blocks fit. */
  public static Optional<String> objection(long gasLimit) {
    return gasLimit <= MAX_GAS_LIMIT
        ? Optional.empty()
        : Optional.of(
            ("the rollup gets no xTs, because a block with its gas limit of %d may be too large for"
                    + " the network: lower the limit to %d or less (geth: --miner.gaslimit;"
                    + " OP Stack: setGasLimit of SystemConfig)")
                .formatted(gasLimit, MAX_GAS_LIMIT));
  }
}
