package network.superblock.api.gateway;

import java.util.List;

/** A connected peer, with its libp2p id, its multiaddrs and its scores. */
public record PeerView(
    String id, List<String> addresses, double score, double conduct, String agent) {}
