package network.superblock.preconfirmation.api;

import network.superblock.preconfirmation.ssz.UInt256;

/** A gossip node's progress in fetching missed preconfirmations from its peers. */
public sealed interface HeadSyncStatus {

  /** The node waits for the execution client to sync. */
  record Idle() implements HeadSyncStatus {}

  /** The gossip node is asking its peers for their latest preconfirmed blocks. */
  record Discovering() implements HeadSyncStatus {}

  /** The node is fetching missed preconfirmations, from its own head towards its peers' head. */
  record Syncing(UInt256 local, UInt256 remote) implements HeadSyncStatus {}

  /** The node has synced all preconfirmations that its peers could serve, and follows gossip. */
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
