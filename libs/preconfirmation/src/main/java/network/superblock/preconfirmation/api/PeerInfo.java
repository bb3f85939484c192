package network.superblock.preconfirmation.api;

import java.util.List;
import java.util.Optional;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;

/**
 * A connected peer of the gossip network.
 *
 * @param score its gossipsub score, which includes {@code conduct}
 * @param conduct this node's own rating of the peer's behaviour, from -10 to 10
 * @param agent its software's name and version, once reported through libp2p's identify protocol
 */
public record PeerInfo(
    PeerId id, List<Multiaddr> addresses, double score, double conduct, Optional<String> agent) {}
