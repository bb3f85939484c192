package network.superblock.libp2p.gossip.api;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.superblock.libp2p.peer.PeerId;

/**
 * A message of a subscribed topic, its signature checked.
 *
 * @param author who signed it; empty on networks that do not sign
 * @param source the peer that brought it first
 */
public record ReceivedMessage(
    ByteString id, String topic, ByteString data, Optional<PeerId> author, PeerId source) {}
