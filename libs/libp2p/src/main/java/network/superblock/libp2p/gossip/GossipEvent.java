package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.proto.Rpc;

/** An input to the gossip router's state machine. */
sealed interface GossipEvent {

  /** A peer has connected. Its gossip version is not known yet. */
  record PeerConnected(PeerId peer, boolean dialled) implements GossipEvent {}

  /** Our outbound gossip stream to a peer has opened. */
  record VersionAgreed(PeerId peer, boolean speaksIDontWant) implements GossipEvent {}

  /** The last connection to the peer has closed, or the peer does not support gossipsub. */
  record PeerLost(PeerId peer) implements GossipEvent {}

  record RpcReceived(PeerId peer, Rpc rpc) implements GossipEvent {}

  record TopicJoined(String topic) implements GossipEvent {}

  record TopicLeft(String topic) implements GossipEvent {}

  record MessageAuthored(String topic, ByteString data) implements GossipEvent {}

  record MessageValidated(LocalId id, Verdict verdict) implements GossipEvent {}

  record ApplicationScored(PeerId peer, double score) implements GossipEvent {}

  record HeartbeatDue() implements GossipEvent {}
}
