package network.superblock.libp2p.identify;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.libp2p.peer.Multiaddr;
import network.superblock.libp2p.peer.PublicKey;
import network.superblock.libp2p.proto.IdentifyFields;
import network.superblock.libp2p.wire.Protobuf;
import network.superblock.libp2p.wire.ProtocolViolation;

/** The libp2p Identify message. Absent fields keep their previously known values. */
final class IdentifyMessage {

  /** The largest identify message that rust-libp2p reads, in bytes. */
  static final int MAX_SENT = 4096;

  private static final int MAX_TEXT = 1024;
  private static final int MAX_ENTRIES = 256;

  private final IdentifyFields.Builder fields = IdentifyFields.newBuilder();

  static ByteString encode(PublicKey key, PeerDescription self) {
    var message =
        IdentifyFields.newBuilder()
            .setPublicKey(key.toProtobuf())
            .addAllListening(self.listening().stream().map(Multiaddr::toBytes).toList())
            .addAllProtocols(self.protocols())
            .setProtocolVersion(self.protocolVersion())
            .setAgent(self.agent());
    self.observed().ifPresent(address -> message.setObserved(address.toBytes()));
    var encoded = message.build().toByteString();
    if (encoded.size() > MAX_SENT) {
      throw new IllegalStateException("identify grew too large");
    }
    return encoded;
  }

  /** Merges one identify message, since js-libp2p may split its data across several. */
  void merge(ByteString encoded) {
    fields.mergeFrom(Protobuf.parse(IdentifyFields.parser(), encoded));
    if (fields.getListeningCount() + fields.getProtocolsCount() > MAX_ENTRIES) {
      throw new ProtocolViolation("identify has too many fields");
    }
    var texts = Stream.of(fields.getAgent(), fields.getProtocolVersion());
    if (Stream.concat(texts, fields.getProtocolsList().stream())
        .anyMatch(text -> text.length() > MAX_TEXT)) {
      throw new ProtocolViolation("identify has a text that is too long");
    }
  }

  /**
   * Updates a peer's known data from its libp2p identify message. Throws if the message has a
   * different public key than the one that authenticated the connection.
   */
  PeerDescription applyTo(PeerDescription known, PublicKey sender) {
    if (fields.hasPublicKey() && !fields.getPublicKey().equals(sender.toProtobuf())) {
      throw new ProtocolViolation("identify names another key than the connection's");
    }
    var protocols = fields.getProtocolsList();
    var listening = fields.getListeningList().stream().flatMap(it -> address(it).stream()).toList();
    return new PeerDescription(
        fields.hasProtocolVersion() ? fields.getProtocolVersion() : known.protocolVersion(),
        fields.hasAgent() ? fields.getAgent() : known.agent(),
        protocols.isEmpty() ? known.protocols() : new TreeSet<>(protocols),
        listening.isEmpty() ? known.listening() : listening,
        address(fields.getObserved()).or(known::observed));
  }

  private static Optional<Multiaddr> address(ByteString encoded) {
    try {
      return Optional.of(Multiaddr.fromBytes(encoded));
    } catch (ProtocolViolation _) {
      // Skip a multiaddr that we cannot parse, and do not penalize the peer that sent it.
      return Optional.empty();
    }
  }
}
