package network.superblock.preconfirmation.api;

import java.util.List;
import java.util.Optional;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;

/**
 * A connected peer.
 *
 * @param score its gossipsub score, which includes our application score
 * @param conduct our application score alone, -10 to 10
 * @param agent name and version of its software, once reported through identify
 */
public record PeerInfo(
    PeerId id, List<Multiaddr> addresses, double score, double conduct, Optional<String> agent) {}
