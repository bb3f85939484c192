package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.util.Optional;
import network.superblock.libp2p.gossip.api.GossipConfig;
import network.superblock.libp2p.peer.Sha256;
import network.superblock.libp2p.proto.GossipMessage;
import org.xerial.snappy.Snappy;

/** Computes gossipsub message ids in the same way as OP Stack nodes. */
final class MessageIdScheme {

  private static final int SIZE = 20;

  /** An upper bound on the decompression ratio of a valid snappy block. */
  private static final long MAX_RATIO = 64;

  private MessageIdScheme() {}

  /**
   * Returns a gossip message's id: the first 20 bytes of the SHA-256 of a domain separator and the
   * decompressed payload, or the raw payload if it is not valid snappy.
   */
  static ByteString of(GossipMessage message) {
    var data = message.getData().toByteArray();
    var plain = decompress(data);
    var domain = new byte[] {(byte) (plain.isPresent() ? 1 : 0), 0, 0, 0};
    return ByteString.copyFrom(Sha256.of(domain, plain.orElse(data)), 0, SIZE);
  }

  /** Decompresses snappy data, checking its declared length first. Empty if invalid. */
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
}
