package network.superblock.preconfirmation.catchup;

import java.time.Duration;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.HeadSyncStatus;
import network.superblock.preconfirmation.ssz.UInt256;

/** An action requested by the state machine that syncs preconfirmations from peers. */
public sealed interface CatchUpEffect {

  record RequestHead(PeerId peer) implements CatchUpEffect {}

  /** Requests a page of preconfirmations from a peer, beginning at block {@code start}. */
  record RequestPage(PeerId peer, UInt256 start) implements CatchUpEffect {}

  /** Starts a timeout or retry timer for preconfirmation sync. Jitter may be added. */
  record StartTimer(long timer, Duration delay) implements CatchUpEffect {}

  record Announce(HeadSyncStatus status) implements CatchUpEffect {}

  /** Reports that sync is stuck: peers claim to be ahead, but none serves the next block. */
  record ReportGap(UInt256 local, UInt256 remote) implements CatchUpEffect {}
}
