package network.superblock.preconfirmation;

import network.superblock.preconfirmation.ssz.UInt256;

/** The progress of a node's catch-up. */
public sealed interface HeadSyncStatus {

  /** It waits until the execution node is in sync with its chain. */
  record Idle() implements HeadSyncStatus {}

  /** It asks peers how far they are. */
  record Discovering() implements HeadSyncStatus {}

  /** It knows blocks up to {@code local} and fetches up to {@code remote}. */
  record Syncing(UInt256 local, UInt256 remote) implements HeadSyncStatus {}

  /** The node has all blocks that its peers could serve, and follows gossip. */
  record Live(UInt256 head) implements HeadSyncStatus {}
}
