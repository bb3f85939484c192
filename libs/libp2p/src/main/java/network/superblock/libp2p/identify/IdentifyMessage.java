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

/** The Identify message. Fields that are absent leave what is known as it is. */
final class IdentifyMessage {

  /** rust-libp2p reads no more than this. */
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

  /** Adds one message; js-libp2p may send its description in several. */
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

  /** Applies the message to what is known, if it comes from the key's owner. */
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
      // An address of an unknown kind is skipped without a penalty.
      return Optional.empty();
    }
  }
}
