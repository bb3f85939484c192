package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import network.superblock.libp2p.wire.LruMap;

/** The gossipsub router's state for one connected peer. */
final class PeerState {

  private static final int MAX_UNWANTED = 2048;

  final boolean dialled;
  final Set<String> topics = new HashSet<>();
  final Set<ByteString> unwanted = Collections.newSetFromMap(new LruMap<>(MAX_UNWANTED));
  boolean speaksIDontWant;
  Usage usage = new Usage();

  /** Counts a peer's gossipsub control messages in the current heartbeat, for rate limiting. */
  static final class Usage {
    int iHaves;
    int iWantIdsSent;
    int iWantIdsReceived;
    int iDontWantIdsReceived;
  }

  PeerState(boolean dialled) {
    this.dialled = dialled;
  }
}
