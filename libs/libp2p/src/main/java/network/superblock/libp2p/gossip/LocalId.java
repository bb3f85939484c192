package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;

/** A message id scoped by topic, so a replay on another topic cannot suppress the message. */
record LocalId(String topic, ByteString id) {}
