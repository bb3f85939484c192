package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import network.superblock.libp2p.peer.Sha256;
import network.superblock.libp2p.proto.GossipMessage;
import org.xerial.snappy.Snappy;

/** The rule by which all peers of a network derive message ids. */
public enum MessageIdScheme {
  /** Optimism's rule: the first 20 bytes of SHA-256 over a domain and the decompressed data. */
  KONA,
  /** Works like KONA, but also hashes the topic and its length. */
  KONA_TOPIC;

  private static final int SIZE = 20;

  /** No valid snappy block expands more than this. */
  private static final long MAX_RATIO = 64;

  ByteString of(GossipMessage message) {
    var data = message.getData().toByteArray();
    var plain = decompress(data);
    var domain = new byte[] {(byte) (plain.isPresent() ? 1 : 0), 0, 0, 0};
    var topic = this == KONA ? new byte[0] : withLength(message.getTopicBytes().toByteArray());
    return ByteString.copyFrom(Sha256.of(domain, topic, plain.orElse(data)), 0, SIZE);
  }

  /** Checks the declared length before it allocates. Returns nothing if the data is not snappy. */
  static Optional<byte[]> decompress(byte[] data) {
    try {
      var declared = CodedInputStream.newInstance(data).readRawVarint64();
      var limit = Math.min(GossipConfig.MAX_RPC_BYTES, data.length * MAX_RATIO);
      var isValid = declared >= 0 && declared <= limit && Snappy.isValidCompressedBuffer(data);
      return isValid ? Optional.of(Snappy.uncompress(data)) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static byte[] withLength(byte[] topic) {
    var buffer = ByteBuffer.allocate(Long.BYTES + topic.length).order(ByteOrder.LITTLE_ENDIAN);
    return buffer.putLong(topic.length).put(topic).array();
  }
}
