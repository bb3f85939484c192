package network.superblock.libp2p.gossip.api;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.superblock.libp2p.peer.PeerId;

/**
 * A message on a subscribed topic that passed the signature check.
 *
 * @param author the signer; empty on networks without signatures
 * @param source the peer that delivered the message first
 */
public record ReceivedMessage(
    ByteString id, String topic, ByteString data, Optional<PeerId> author, PeerId source) {}
