package network.superblock.protocol.sequencer;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;

/** An order to the execution client. Any order may be answered by Failed. */
public sealed interface ClientOrder {

  default boolean movesHead() {
    return this instanceof Adopt || this instanceof GoBack;
  }

  /**
   * Build the block [top][pool] on the head and execute it, without adopting it. Answered by Built,
   * by TopRefused, or by HeadIs when the attributes' parent is not the head. A trial that cannot
   * end before its block is due may get no answer: the order for that block replaces it.
   */
  record Build(BlockAttributes attributes, List<TopXt> top, Pool pool) implements ClientOrder {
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

    /**
     * The client fills the block from its mempool. It skips the coordinator's transactions and
     * {@code withheld}, the legs of undecided xTs.
     */
    record Mempool(SortedSet<Bytes> withheld) implements Pool {
      public Mempool {
        withheld = Collections.unmodifiableSortedSet(new TreeSet<>(withheld));
      }
    }
  }

  /**
   * Execute the block if the client does not have it, and make it the head, also in place of blocks
   * at its height and above: their transactions return to the mempool. Answered by HeadIs with the
   * head as it then is, or by ParentMissing.
   */
  record Adopt(L2Block block) implements ClientOrder {}

  /** Make a block of the head's chain the head again. Answered by HeadIs. */
  record GoBack(BlockRef block) implements ClientOrder {}

  /** Hand out the block of this number in the head's chain. Answered by BlockRead or NoBlock. */
  record ReadBlock(BlockNumber number) implements ClientOrder {}
}
