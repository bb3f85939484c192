package network.superblock.libp2p.gossip.api;

import java.util.SortedMap;
import java.util.SortedSet;
import network.superblock.libp2p.peer.PeerId;

/**
 * A snapshot of the gossipsub router's state.
 *
 * @param mesh the peers to which each subscribed topic's messages are forwarded
 * @param invalid counts messages that broke the signature policy
 * @param pending counts messages that currently await validation
 */
public record GossipStats(
    SortedMap<PeerId, Double> scores,
    SortedMap<String, SortedSet<PeerId>> mesh,
    long invalid,
    long accepted,
    int pending) {}
