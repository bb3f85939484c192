package network.superblock.messages;

import static network.superblock.messages.Role.BLOCK_STORE_SERVICE;
import static network.superblock.messages.Role.P2P_GATEWAY;
import static network.superblock.messages.Role.SEQUENCER;
import static network.superblock.messages.Role.SLOT_SERVICE;
import static network.superblock.messages.Role.XT_QUEUE_SERVICE;

import java.util.Set;

/** Says which roles may read each topic. A service gets only the topics that it needs. */
final class ReadPermissions {

  private ReadPermissions() {}

  static Set<Role> readersOf(Topic topic) {
    return switch (topic) {
      case SLOT -> Set.of(Role.values());
      // Sequencers may read the vote and block topics, to recover what they sent before a restart.
      case VOTE -> Set.of(SLOT_SERVICE, SEQUENCER);
      case BLOCK -> Set.of(BLOCK_STORE_SERVICE, SEQUENCER);
      case BLOCK_VERDICT -> Set.of(SLOT_SERVICE, XT_QUEUE_SERVICE, SEQUENCER);
      case HEARTBEAT, XT -> Set.of(SLOT_SERVICE);
      case SUPERBLOCK -> Set.of(SLOT_SERVICE, XT_QUEUE_SERVICE, BLOCK_STORE_SERVICE, P2P_GATEWAY);
      // Sequencers may read the preconfirmations, to learn which they have already sent.
      case PRECONF_COMMITMENT -> Set.of(P2P_GATEWAY, SEQUENCER);
      case PRECONF_TXLIST -> Set.of(P2P_GATEWAY);
    };
  }
}
