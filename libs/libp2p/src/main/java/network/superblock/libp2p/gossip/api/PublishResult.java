package network.superblock.libp2p.gossip.api;

import com.google.protobuf.ByteString;
import java.util.SortedSet;
import network.superblock.libp2p.peer.PeerId;

/**
 * The result of publishing a gossip message.
 *
 * @param recipients the peers it was queued for; empty if no peer subscribes to the topic
 * @param saturated the peers that were skipped because their outbound queue is full
 */
public record PublishResult(
    ByteString id, SortedSet<PeerId> recipients, SortedSet<PeerId> saturated) {}
