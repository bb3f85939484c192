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
   * It waits for its turn.
   *
   * @param attempts how often it was started before
   */
  record Queued(int attempts) implements XtStatus {}

  /** The user has withdrawn it, but the publisher may still start its offer in this slot. */
  record Withdrawing(int attempts) implements XtStatus {}

  /** Its participants vote. */
  record Started(int attempts, InstanceId instance) implements XtStatus {}

  /** It was decided 1, and never runs again. Unless it breaks, each participant executes it. */
  sealed interface Final extends XtStatus {
    XtBlocks blocks();
  }

  /**
   * The accepted blocks that hold an xT.
   *
   * @param instance the instance that was decided 1
   * @param byChain those that are known so far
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

  /** Some participants' blocks with the xT are still to come. */
  record Committed(XtBlocks blocks) implements Final {}

  /** An accepted block of each participant holds it. */
  record Included(XtBlocks blocks) implements Final {}

  /** A superblock holds it that is not on L1 yet. */
  record Settled(XtBlocks blocks, SuperblockNumber superblock) implements Final {}

  record Published(XtBlocks blocks, SuperblockNumber superblock, Hash32 l1Transaction)
      implements Final {}

  /** Its superblock is final on L1, and each OP rollup has finalized the block with its leg. */
  record Finalized(XtBlocks blocks, SuperblockNumber superblock, Hash32 l1Transaction)
      implements Final {}

  /** An OP rollup could not put it back, so only its other rollups have executed it. */
  record Broken(XtBlocks blocks) implements Final {}

  /** It was decided 0 through its own fault, or failed its simulation. */
  record Aborted(AbortReason reason) implements XtStatus {}

  record Expired() implements XtStatus {}

  record Withdrawn() implements XtStatus {}

  /** Another xT has taken one of its nonces with a higher tip. */
  record Replaced() implements XtStatus {}

  /** Returns the name of this status in the API and in the database. */
  default StatusName statusName() {
    return switch (this) {
      case Queued _ -> StatusName.QUEUED;
      case Withdrawing _ -> StatusName.WITHDRAWING;
      case Started _ -> StatusName.STARTED;
      case Committed _ -> StatusName.COMMITTED;
      case Included _ -> StatusName.INCLUDED;
      case Settled _ -> StatusName.SETTLED;
      case Published _ -> StatusName.PUBLISHED;
      case Finalized _ -> StatusName.FINALIZED;
      case Broken _ -> StatusName.BROKEN;
      case Aborted _ -> StatusName.ABORTED;
      case Expired _ -> StatusName.EXPIRED;
      case Withdrawn _ -> StatusName.WITHDRAWN;
      case Replaced _ -> StatusName.REPLACED;
    };
  }
}
