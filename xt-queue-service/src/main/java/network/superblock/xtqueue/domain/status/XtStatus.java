package network.superblock.xtqueue.domain.status;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.queue.StatusName;

/** The status of an xT, as its user sees it. See docs/spec/xt.md, "The life of an xT". */
public sealed interface XtStatus {

  /**
   * The xT is waiting in the queue.
   *
   * @param attempts how often it was started before
   */
  record Queued(int attempts) implements XtStatus {}

  /**
   * The user has cancelled the xT, but the publisher may still start it in this slot because the
   * queue had already offered it.
   */
  record Cancelling(int attempts) implements XtStatus {}

  /** The xT's rollups are voting on it. */
  record Started(int attempts, InstanceId instance) implements XtStatus {}

  /**
   * The xT has committed and is never retried. Every rollup executes it, unless an OP rollup reorgs
   * and cannot include it again.
   */
  sealed interface Final extends XtStatus {
    XtBlocks blocks();
  }

  /**
   * The accepted blocks that include an xT.
   *
   * @param instance the two-phase commit instance in which the xT committed
   * @param byChain the blocks known so far
   */
  record XtBlocks(InstanceId instance, SortedMap<ChainId, BlockRef> byChain) {

    public XtBlocks {
      byChain = Collections.unmodifiableSortedMap(new TreeMap<>(byChain));
    }

    public static XtBlocks none(InstanceId instance) {
      return new XtBlocks(instance, Collections.emptySortedMap());
    }

    XtBlocks with(ChainId chain, BlockRef block) {
      var more = new TreeMap<>(byChain);
      more.put(chain, block);
      return new XtBlocks(instance, more);
    }

    XtBlocks without(ChainId chain) {
      var rest = new TreeMap<>(byChain);
      rest.remove(chain);
      return new XtBlocks(instance, rest);
    }
  }

  /** The xT has committed, but some of its rollups have not yet included it in a block. */
  record Committed(XtBlocks blocks) implements Final {}

  /** Each of the xT's rollups has included it in an accepted block. */
  record Included(XtBlocks blocks) implements Final {}

  /** The xT is in a superblock that is not on L1 yet. */
  record Settled(XtBlocks blocks, SuperblockNumber superblock) implements Final {}

  record Published(XtBlocks blocks, SuperblockNumber superblock, Hash32 l1Transaction)
      implements Final {}

  /** The xT's superblock is final on L1, and each OP rollup has finalized its leg's block. */
  record Finalized(XtBlocks blocks, SuperblockNumber superblock, Hash32 l1Transaction)
      implements Final {}

  /** An OP rollup could not restore the xT after a rewind, so only the others executed it. */
  record Broken(XtBlocks blocks) implements Final {}

  /** The xT was aborted through its own fault, or failed its simulation. */
  record Aborted(AbortReason reason) implements XtStatus {}

  record Expired() implements XtStatus {}

  record Cancelled() implements XtStatus {}

  /** Another xT with a higher tip has taken one of this xT's nonces. */
  record Replaced() implements XtStatus {}

  /** Returns the name of this status in the API and in the database. */
  default StatusName statusName() {
    return switch (this) {
      case Queued _ -> StatusName.QUEUED;
      case Cancelling _ -> StatusName.CANCELLING;
      case Started _ -> StatusName.STARTED;
      case Committed _ -> StatusName.COMMITTED;
      case Included _ -> StatusName.INCLUDED;
      case Settled _ -> StatusName.SETTLED;
      case Published _ -> StatusName.PUBLISHED;
      case Finalized _ -> StatusName.FINALIZED;
      case Broken _ -> StatusName.BROKEN;
      case Aborted _ -> StatusName.ABORTED;
      case Expired _ -> StatusName.EXPIRED;
      case Cancelled _ -> StatusName.CANCELLED;
      case Replaced _ -> StatusName.REPLACED;
    };
  }
}
