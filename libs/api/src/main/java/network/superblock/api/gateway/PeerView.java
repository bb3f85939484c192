package network.superblock.api.gateway;

import java.util.List;

/**
 * A peer that is connected to the gateway.
 *
 * @param id its libp2p peer ID
 * @param addresses its multiaddrs
 * @param score its gossipsub score, which includes {@code conduct}
 * @param conduct the gateway's own score of its behaviour, from -10 to 10
 * @param agent the name and version of its software; empty until the peer has identified itself
 */
public record PeerView(
    String id, List<String> addresses, double score, double conduct, String agent) {}
