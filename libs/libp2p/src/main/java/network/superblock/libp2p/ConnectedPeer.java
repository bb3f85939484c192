package network.superblock.libp2p;

import java.util.List;
import java.util.Optional;
import network.superblock.libp2p.identify.PeerDescription;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PeerId;

/** A peer, the remote address of each connection, and its identify data once received. */
public record ConnectedPeer(
    PeerId id, List<Multiaddr> addresses, Optional<PeerDescription> description) {}
