package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.SortedSet;
import network.superblock.libp2p.gossip.api.ReceivedMessage;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;

/** A side effect that the gossip router asks its caller to perform. */
sealed interface GossipEffect {

  /** The send priority of an outbound gossip RPC, highest first. */
  enum Priority {
    CONTROL,
    OWN,
    FORWARD
  }

  record Send(SortedSet<PeerId> to, Rpc rpc, Priority priority) implements GossipEffect {}

  /** Asks the application to validate a received message. */
  record Validate(LocalId id, ReceivedMessage message) implements GossipEffect {}

  /** The id and recipients of a message that this host published. */
  record Authored(ByteString id, SortedSet<PeerId> recipients) implements GossipEffect {}
}
