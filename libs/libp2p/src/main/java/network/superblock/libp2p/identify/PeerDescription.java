package network.superblock.libp2p.identify;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import network.superblock.libp2p.peer.Multiaddr;

/**
 * A peer's self-reported identify data. Only the peer id is authenticated.
 *
 * @param observed our own address as the peer sees it
 */
public record PeerDescription(
    String protocolVersion,
    String agent,
    SortedSet<String> protocols,
    List<Multiaddr> listening,
    Optional<Multiaddr> observed) {}
