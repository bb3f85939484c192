package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;

/** Adds the topic to a message id, so that a replay on another topic cannot hide the message. */
record LocalId(String topic, ByteString id) {}
