package network.superblock.libp2p.gossip.api;

import com.google.protobuf.ByteString;
import java.util.SortedSet;
import network.superblock.libp2p.peer.PeerId;

/**
 * A message of ours on its way.
 *
 * @param recipients the peers it was queued for; none when no peer listens to the topic
 * @param saturated the peers it was not sent to, because too much waits for them already
 */
public record PublishResult(
    ByteString id, SortedSet<PeerId> recipients, SortedSet<PeerId> saturated) {}
