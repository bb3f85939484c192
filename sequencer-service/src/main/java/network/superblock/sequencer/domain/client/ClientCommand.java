package network.superblock.sequencer.domain.client;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;

/** A command to the execution client. Any command may return Failed. */
public sealed interface ClientCommand {

  default boolean movesHead() {
    return this instanceof Adopt || this instanceof Restore;
  }

  /**
   * Build and execute a block of xTs and then mempool transactions, without making it the head. The
   * response is Built, TopRefused (an xT's transaction is invalid), HeadIs (the requested parent is
   * not the head) or TooSlow.
   */
  record Build(BlockAttributes attributes, List<TopXt> top, Pool pool) implements ClientCommand {
    public Build {
      top = List.copyOf(top);
    }

    /** Returns whether this is a trial build for a vote: it has xTs but no mempool section. */
    public boolean isTrial() {
      return !top.isEmpty() && pool instanceof Pool.Empty;
    }
  }

  sealed interface Pool {

    /** How long a block that is due waits for its mempool transactions. */
    Duration TIMEOUT = Duration.ofMillis(500);

    /** The timeout of a block that must not go without its mempool transactions. */
    Duration LONG_TIMEOUT = Duration.ofSeconds(2);

    record Empty() implements Pool {}

    /**
     * Fill the block with the valid transactions of a block that the client has replaced, in their
     * order. Standalone rollups only.
     */
    record Replayed(BlockRef block) implements Pool {}

    /** Fill the block with this list's valid transactions instead of the mempool. */
    record Listed(List<Bytes> transactions, Duration timeout) implements Pool {
      public Listed {
        transactions = List.copyOf(transactions);
      }

      public Listed(List<Bytes> transactions) {
        this(transactions, TIMEOUT);
      }
    }

    /**
     * The execution client fills the block from its mempool. It skips the coordinator's
     * transactions and {@code withheld}, the legs of undecided xTs.
     *
     * @param timeout how long building and importing the block may take. OP rollups only
     * @param isLowGas whether to allow so little gas that the mempool section alone cannot exceed
     *     the timeout. OP rollups only
     */
    record Mempool(SortedSet<Bytes> withheld, Duration timeout, boolean isLowGas) implements Pool {
      public Mempool {
        withheld = Collections.unmodifiableSortedSet(new TreeSet<>(withheld));
      }

      public Mempool(SortedSet<Bytes> withheld) {
        this(withheld, TIMEOUT, false);
      }
    }
  }

  /**
   * Execute the block if the client lacks it, and make it the head. Blocks at its height and above
   * are reorged out, and their transactions return to the mempool. Returns HeadIs with the
   * resulting head, or ParentMissing.
   */
  record Adopt(L2Block block) implements ClientCommand {}

  /**
   * Adopt a block from the journal, which the client has lost. Returns NoBlock if the journal has
   * lost it too. Standalone rollups only.
   */
  record Restore(BlockRef block) implements ClientCommand {}

  /** Read the canonical block with this number. Returns BlockRead or NoBlock. */
  record ReadBlock(BlockNumber number) implements ClientCommand {}

  /**
   * Re-execute xTs in a new block on op-node's head, without making that block the head. After
   * them, the block includes the mempool transactions that a reorg has removed, except those that
   * became invalid. The response is {@code Built} or {@code Unrepeatable}.
   *
   * @param first the reorged-out or candidate block in which the xTs first ran, with its receipts
   *     and proofs
   * @param xts the xTs of that block to re-execute, in order; may be empty
   * @param later the reorged-out blocks, besides the xTs' own, whose transactions are included
   */
  record Repeat(BlockAttributes attributes, L2Block first, List<XtId> xts, List<L2Block> later)
      implements ClientCommand {
    public Repeat {
      xts = List.copyOf(xts);
      later = List.copyOf(later);
    }
  }

  /** Trace the state accesses of each transaction in a block. Returns Traced. */
  record Trace(L2Block block) implements ClientCommand {}
}
