package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.util.SortedSet;
import network.superblock.libp2p.gossip.api.ReceivedMessage;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;

/** A command from the router to its driver. */
sealed interface GossipEffect {

  /** The constants are in descending order of priority. */
  enum Priority {
    CONTROL,
    OWN,
    FORWARD
  }

  record Send(SortedSet<PeerId> to, Rpc rpc, Priority priority) implements GossipEffect {}

  /** Ask the application for its verdict. */
  record Judge(LocalId id, ReceivedMessage message) implements GossipEffect {}

  /** The outcome of an authored message. */
  record Authored(ByteString id, SortedSet<PeerId> recipients) implements GossipEffect {}
}
