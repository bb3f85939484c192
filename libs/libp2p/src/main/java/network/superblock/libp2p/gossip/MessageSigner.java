package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Optional;
import network.superblock.libp2p.gossip.api.SignaturePolicy;
import network.superblock.libp2p.peer.Identity;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.peer.PublicKey;
import network.superblock.libp2p.proto.GossipMessage;
import network.superblock.libp2p.wire.ProtocolViolation;

/** Signs our messages and checks those of others. See libp2p "pubsub", "Message Signing". */
final class MessageSigner {

  private static final ByteString PREFIX = ByteString.copyFromUtf8("libp2p-pubsub:");

  private final SignaturePolicy policy;
  private final Identity identity;
  private long sequence;

  /**
   * Creates a signer of gossip messages.
   *
   * @param firstSequence derived from the clock, so that sequence numbers grow across restarts
   */
  MessageSigner(SignaturePolicy policy, Identity identity, long firstSequence) {
    this.policy = policy;
    this.identity = identity;
    this.sequence = firstSequence;
  }

  PeerId self() {
    return identity.peerId();
  }

  GossipMessage author(String topic, ByteString data) {
    var message = GossipMessage.newBuilder().setTopic(topic).setData(data);
    if (policy == SignaturePolicy.STRICT_NO_SIGN) {
      return message.build();
    }
    var number = ByteBuffer.allocate(Long.BYTES).putLong(sequence++).array();
    message.setFrom(self().multihash()).setSequence(ByteString.copyFrom(number));
    return message.setSignature(identity.sign(signedBytes(message.build()))).build();
  }

  boolean accepts(GossipMessage message) {
    if (policy == SignaturePolicy.STRICT_NO_SIGN) {
      return !(message.hasFrom()
          || message.hasSequence()
          || message.hasSignature()
          || message.hasKey());
    }
    try {
      var author = new PeerId(message.getFrom());
      var key =
          message.hasKey()
              ? Optional.of(PublicKey.fromProtobuf(message.getKey()))
              : author.publicKey();
      return message.getSequence().size() == Long.BYTES
          && key.isPresent()
          && key.get().peerId().equals(author)
          && key.get().verifies(signedBytes(message), message.getSignature());
    } catch (ProtocolViolation _) {
      return false;
    }
  }

  static Optional<PeerId> authorOf(GossipMessage accepted) {
    return accepted.hasFrom() ? Optional.of(new PeerId(accepted.getFrom())) : Optional.empty();
  }

  private static ByteString signedBytes(GossipMessage message) {
    return PREFIX.concat(message.toBuilder().clearSignature().clearKey().build().toByteString());
  }
}
