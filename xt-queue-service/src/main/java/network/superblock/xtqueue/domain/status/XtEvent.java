package network.superblock.xtqueue.domain.status;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.vote.Decision;

/** An event in the lifecycle of a queued xT. */
public sealed interface XtEvent {

  record StartedAs(InstanceId instance) implements XtEvent {}

  record DecidedAs(InstanceId instance, Decision decision) implements XtEvent {}

  /** The xT's bundle was aborted, and the queue will retry the xT in another bundle. */
  record Deferred(InstanceId instance, Decision.Abort decision) implements XtEvent {}

  /** Returns what a decision means for each xT of its bundle. */
  static XtEvent of(SlotRecord.Decided end) {
    return end.defersXts() && end.decision() instanceof Decision.Abort abort
        ? new Deferred(end.instance(), abort)
        : new DecidedAs(end.instance(), end.decision());
  }

  /**
   * An accepted block includes the xT, which implies that it committed. This event comes from
   * another topic, so it may arrive before the decision.
   */
  record IncludedIn(InstanceId instance, ChainId chain, BlockRef block) implements XtEvent {}

  /** A rewind of an OP rollup has dropped the block that held the xT. */
  record LostOn(ChainId chain) implements XtEvent {}

  /**
   * A reorg of an OP rollup dropped the committed xT, and the rollup cannot include it again. This
   * event may arrive before the xT's start and commit events.
   *
   * @param ranIn the block that included the xT before the reorg
   * @param detail how the xT behaved differently when the rollup tried to execute it again
   */
  record BrokeOn(InstanceId instance, ChainId chain, Hash32 ranIn, String detail)
      implements XtEvent {}

  record SettledBy(InstanceId instance, SuperblockNumber superblock) implements XtEvent {}

  record PublishedOnL1(SuperblockNumber superblock, Hash32 transaction) implements XtEvent {}

  record FinalizedOnL1(SuperblockNumber superblock, Hash32 transaction) implements XtEvent {}

  record ReorgedOut(SuperblockNumber superblock) implements XtEvent {}

  /** A settlement rollback was applied; superblocks after {@code lastValid} are void. */
  record RolledBackTo(SuperblockNumber lastValid) implements XtEvent {}

  /** The next slot has started, so offers for the previous slot have ended. */
  record SlotStarted() implements XtEvent {}

  /**
   * The user has cancelled the xT. The publisher may still start it in the current slot if the
   * queue has already offered it.
   */
  record CancellationRequested(boolean offered) implements XtEvent {}

  /** The xT failed the queue's simulation while it was not offered to the publisher. */
  record FailedSimulation(Decision.AbortReason reason) implements XtEvent {}

  /**
   * The xT's deadline has passed. The publisher may still start it in the current slot if the queue
   * has already offered it.
   */
  record ExpiryPassed(boolean offered) implements XtEvent {}
}
