package network.superblock.preconfirmation.catchup;

import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.ssz.UInt256;

/** An input to the state machine that fetches missed preconfirmations from peers. */
public sealed interface CatchUpEvent {

  /** The execution client has synced, so preconfirmations after {@code local} can be fetched. */
  record ExecutionSynced(UInt256 local) implements CatchUpEvent {}

  record PeerJoined(PeerId peer) implements CatchUpEvent {}

  record PeerLeft(PeerId peer) implements CatchUpEvent {}

  record HeadReceived(PeerId peer, UInt256 head) implements CatchUpEvent {}

  record HeadFailed(PeerId peer) implements CatchUpEvent {}

  /**
   * A peer's page of preconfirmations was validated. The local head, which gossip may also have
   * advanced, is now {@code local}.
   *
   * @param hasNewBlocks whether the page itself contained new blocks
   */
  record PageValidated(PeerId peer, UInt256 local, boolean hasNewBlocks) implements CatchUpEvent {}

  /** A peer returned no valid page of preconfirmations. Our head is block {@code local}. */
  record PageFailed(PeerId peer, UInt256 local) implements CatchUpEvent {}

  /** A local failure prevented fetching or validating a peer's page of preconfirmations. */
  record PageNotValidated(PeerId peer, UInt256 local) implements CatchUpEvent {}

  /**
   * This node's latest preconfirmed block is now {@code local}, through gossip or its own
   * publishing. The number can decrease if a later slot's signer builds on an earlier block.
   */
  record LocalAdvanced(UInt256 local) implements CatchUpEvent {}

  /** Gossip brought a block whose parent is unknown. */
  record ParentMissing() implements CatchUpEvent {}

  /** After an L1 reorg, the preconfirmations above block {@code local} must be refetched. */
  record Reorganised(UInt256 local) implements CatchUpEvent {}

  /** A sync timeout or retry timer has fired. Only the most recently started timer counts. */
  record TimerFired(long timer) implements CatchUpEvent {}
}
