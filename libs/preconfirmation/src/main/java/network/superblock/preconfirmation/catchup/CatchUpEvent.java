package network.superblock.preconfirmation.catchup;

import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.ssz.UInt256;

/** An input of catch-up. */
public sealed interface CatchUpEvent {

  /**
   * The execution node is in sync with its chain, and this node knows blocks up to {@code local}.
   */
  record ExecutionSynced(UInt256 local) implements CatchUpEvent {}

  record PeerJoined(PeerId peer) implements CatchUpEvent {}

  record PeerLeft(PeerId peer) implements CatchUpEvent {}

  record HeadAnswered(PeerId peer, UInt256 head) implements CatchUpEvent {}

  record HeadFailed(PeerId peer) implements CatchUpEvent {}

  /**
   * A page was judged; this node now knows blocks up to {@code local}, perhaps by gossip.
   *
   * @param isNews whether the page itself brought any
   */
  record PageJudged(PeerId peer, UInt256 local, boolean isNews) implements CatchUpEvent {}

  /** The peer sent no page or the wrong one. This node knows blocks up to {@code local}. */
  record PageFailed(PeerId peer, UInt256 local) implements CatchUpEvent {}

  /** A local failure kept this node from requesting or validating a page. */
  record PageNotJudged(PeerId peer, UInt256 local) implements CatchUpEvent {}

  /**
   * Gossip or the user brought blocks up to {@code local}. That number falls when a later slot
   * builds on a lower block.
   */
  record LocalAdvanced(UInt256 local) implements CatchUpEvent {}

  /** Gossip brought a block whose parent is unknown. */
  record ParentMissing() implements CatchUpEvent {}

  /** L1 reorganised: what is above {@code local} is to be fetched again. */
  record Reorganised(UInt256 local) implements CatchUpEvent {}

  /** The timer with this number has fired. Older timers are ignored. */
  record TimerFired(long timer) implements CatchUpEvent {}
}
