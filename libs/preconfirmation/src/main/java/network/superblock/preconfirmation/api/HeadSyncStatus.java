package network.superblock.preconfirmation.api;

import network.superblock.preconfirmation.ssz.UInt256;

/** The progress of a node's catch-up. */
public sealed interface HeadSyncStatus {

  /** The node waits for the execution client to sync. */
  record Idle() implements HeadSyncStatus {}

  /** The node requests its peers' head blocks. */
  record Discovering() implements HeadSyncStatus {}

  /** The node has blocks up to {@code local}, and is fetching those up to {@code remote}. */
  record Syncing(UInt256 local, UInt256 remote) implements HeadSyncStatus {}

  /** The node has all blocks that its peers could serve, and follows gossip. */
  record Live(UInt256 head) implements HeadSyncStatus {}

  /** Returns a short human-readable description of the sync status. */
  default String text() {
    return switch (this) {
      case Idle _ -> "waiting for the execution node";
      case Discovering _ -> "asking peers for their heads";
      case Syncing s ->
          "catching up from block %s to %s".formatted(s.local().value(), s.remote().value());
      case Live s -> "live at block " + s.head().value();
    };
  }
}
