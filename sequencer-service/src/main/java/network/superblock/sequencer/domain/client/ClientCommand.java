package network.superblock.sequencer.domain.client;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;

/** A command to the execution client. Any command may be answered by Failed. */
public sealed interface ClientCommand {

  default boolean movesHead() {
    return this instanceof Adopt;
  }

  /**
   * Build the block [top][pool] on the head and execute it, without adopting it. Answered by Built,
   * by TopRefused, or by HeadIs when the attributes' parent is not the head. A build that would
   * make its block late is answered by TooSlow.
   */
  record Build(BlockAttributes attributes, List<TopXt> top, Pool pool) implements ClientCommand {
    public Build {
      top = List.copyOf(top);
    }

    /** Says whether this is a trial. A block that holds xTs is always built with a pool part. */
    public boolean isTrial() {
      return !top.isEmpty() && pool instanceof Pool.Empty;
    }
  }

  sealed interface Pool {

    record Empty() implements Pool {}

    /** The pool part holds those of these transactions that are valid. Only OP rollups use it. */
    record Listed(List<Bytes> transactions) implements Pool {
      public Listed {
        transactions = List.copyOf(transactions);
      }
    }

    /**
     * The client fills the block from its mempool. It skips the coordinator's transactions and
     * {@code withheld}, the legs of undecided xTs.
     *
     * @param isLight whether the gas limits must add up to so little that no code can make the
     *     block slow. Only OP rollups ask for that
     */
    record Mempool(SortedSet<Bytes> withheld, boolean isLight) implements Pool {
      public Mempool {
        withheld = Collections.unmodifiableSortedSet(new TreeSet<>(withheld));
      }

      public Mempool(SortedSet<Bytes> withheld) {
        this(withheld, false);
      }
    }
  }

  /**
   * Execute the block if the client does not have it, and make it the head, also in place of blocks
   * at its height and above: their transactions return to the mempool. Answered by HeadIs with the
   * head as it then is, or by ParentMissing.
   */
  record Adopt(L2Block block) implements ClientCommand {}

  /** Hand out the block of this number in the head's chain. Answered by BlockRead or NoBlock. */
  record ReadBlock(BlockNumber number) implements ClientCommand {}

  /**
   * Build and execute [deposits][before][top][after] on op-node's head, without adopting it. The
   * top holds {@code xts} as they ran in {@code first}, each with a new {@code begin}. Transactions
   * of {@code after} that are no longer valid are left out. Answered by Built without results, or
   * by Unrepeatable. A block with {@code before} is only a test, and needs no evidence.
   *
   * @param first a lost block or a candidate block, with its evidence
   * @param xts some of its xTs, in order; may be empty
   */
  record Repeat(BlockAttributes attributes, L2Block first, List<XtId> xts, Around around)
      implements ClientCommand {
    public Repeat {
      xts = List.copyOf(xts);
    }
  }

  /** The transactions around the top of a {@link Repeat}. */
  sealed interface Around {

    /** The pool part of the first block comes after the top, and then those of {@code later}. */
    record OldPools(List<L2Block> later) implements Around {
      public OldPools {
        later = List.copyOf(later);
      }
    }

    /** All transactions of this block, which has the same attributes, come before the top. */
    record Behind(L2Block block) implements Around {}
  }

  /**
   * Say what each transaction of a block on op-node's head reads and changes. Answered by Traced.
   */
  record Trace(L2Block block) implements ClientCommand {}
}
