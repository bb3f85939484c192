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

  /** The xT's bundle was aborted, but the xT stays offered and will be retried. */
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
   * An OP rollup reorged the committed xT out and will never execute it. This event may arrive
   * before the xT's start and commit events.
   *
   * @param ranIn the block that included the xT before the reorg
   * @param detail how its re-execution differed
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

  /** The user cancels the xT. If already {@code offered}, it may still start in this slot. */
  record CancellationRequested(boolean offered) implements XtEvent {}

  /** The queue's simulation shows that an xT, which is in no offered bundle, would abort. */
  record FailedSimulation(Decision.AbortReason reason) implements XtEvent {}

  /** The xT's deadline has passed. If already offered, it may still start in this slot. */
  record ExpiryPassed(boolean offered) implements XtEvent {}
}
