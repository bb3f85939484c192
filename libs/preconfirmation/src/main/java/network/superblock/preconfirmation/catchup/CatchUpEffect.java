package network.superblock.preconfirmation.catchup;

import java.time.Duration;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.HeadSyncStatus;
import network.superblock.preconfirmation.ssz.UInt256;

/** A side effect that the catch-up state machine asks its driver to perform. */
public sealed interface CatchUpEffect {

  record RequestHead(PeerId peer) implements CatchUpEffect {}

  /** Requests the page of commitments that begins at block {@code start}. */
  record RequestPage(PeerId peer, UInt256 start) implements CatchUpEffect {}

  /** Asks for a timer event after the delay, to which jitter may be added. */
  record StartTimer(long timer, Duration delay) implements CatchUpEffect {}

  record Announce(HeadSyncStatus status) implements CatchUpEffect {}

  /**
   * Reports that sync is stuck at block {@code local}: peers claim to have blocks up to {@code
   * remote}, but none serves the next one.
   */
  record ReportGap(UInt256 local, UInt256 remote) implements CatchUpEffect {}
}
