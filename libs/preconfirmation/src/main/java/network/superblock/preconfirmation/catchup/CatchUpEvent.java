package network.superblock.preconfirmation.catchup;

import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.ssz.UInt256;

/** An input to the state machine that fetches missed preconfirmations from peers. */
public sealed interface CatchUpEvent {

  /** The execution client has synced, so the node can start to fetch missed preconfirmations. */
  record ExecutionSynced(UInt256 local) implements CatchUpEvent {}

  record PeerJoined(PeerId peer) implements CatchUpEvent {}

  record PeerLeft(PeerId peer) implements CatchUpEvent {}

  record HeadReceived(PeerId peer, UInt256 head) implements CatchUpEvent {}

  record HeadFailed(PeerId peer) implements CatchUpEvent {}

  /**
   * The node has validated a page of preconfirmations that it fetched from a peer.
   *
   * @param local the number of the node's latest preconfirmed block afterwards
   * @param hasNewBlocks whether the page contained blocks that the node did not have
   */
  record PageValidated(PeerId peer, UInt256 local, boolean hasNewBlocks) implements CatchUpEvent {}

  /** A request to a peer for a page of preconfirmations failed, or the page was invalid. */
  record PageFailed(PeerId peer, UInt256 local) implements CatchUpEvent {}

  /** A local failure prevented fetching or validating a peer's page of preconfirmations. */
  record PageNotValidated(PeerId peer, UInt256 local) implements CatchUpEvent {}

  /**
   * This node's latest preconfirmed block is now {@code local}, through gossip or its own
   * publishing. The number can decrease if a later slot's signer builds on an earlier block.
   */
  record LocalAdvanced(UInt256 local) implements CatchUpEvent {}

  /** A gossiped preconfirmation has an unknown parent, so this node may have missed blocks. */
  record ParentMissing() implements CatchUpEvent {}

  /** An L1 reorg has invalidated preconfirmations, so sync resumes from the last valid block. */
  record Reorganised(UInt256 local) implements CatchUpEvent {}

  /** A sync timeout or retry timer has fired. Only the most recently started timer counts. */
  record TimerFired(long timer) implements CatchUpEvent {}
}
