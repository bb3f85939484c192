package network.superblock.preconfirmation.api;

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

  /** Describes the status in a few words, for people. */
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
