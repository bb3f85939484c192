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

  /** The xT's bundle was aborted, but the xT itself is only deferred and stays offered. */
  record PutOff(InstanceId instance, Decision.Abort decision) implements XtEvent {}

  /** Returns what a decision means for each xT of its bundle. */
  static XtEvent of(SlotRecord.Decided end) {
    return end.defersXts() && end.decision() instanceof Decision.Abort abort
        ? new PutOff(end.instance(), abort)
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
   * An OP rollup will never execute the xT. This event may arrive before the start and the
   * decision.
   *
   * @param ranIn the block in which the xT ran before
   * @param detail says how the next run differed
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

  /** The user cancels the xT. {@code offered} is true if the xT has an open offer. */
  record CancellationRequested(boolean offered) implements XtEvent {}

  /** The queue's simulation shows that the xT would be aborted. It has no open offer. */
  record FailedSimulation(Decision.AbortReason reason) implements XtEvent {}

  /** The xT has expired. If it has an open offer, the current slot may still start it. */
  record ExpiryPassed(boolean offered) implements XtEvent {}
}
