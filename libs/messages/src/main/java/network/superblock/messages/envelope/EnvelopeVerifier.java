package network.superblock.messages.envelope;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.messages.MessageType;
import network.superblock.messages.RecordKey;
import network.superblock.messages.Sender;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.Verification.Fault;
import network.superblock.messages.envelope.Verification.Refused;
import network.superblock.messages.envelope.Verification.Verified;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.superblock.HeadDomain;

/**
 * Verifies a Kafka record, checking its signature before parsing its value. Thread-safe if the
 * {@link SenderKeys} are.
 */
public final class EnvelopeVerifier {

  private final NetworkId network;
  private final SenderKeys keys;

  public EnvelopeVerifier(NetworkId network, SenderKeys keys) {
    this.network = network;
    this.keys = keys;
  }

  /**
   * Checks a Kafka record's size, signature, sender and content. Returns the decoded message or the
   * reason for rejecting it, and never throws.
   */
  public Verification verify(SignedRecord received) {
    if (received.size() > received.topic().maxMessageBytes()) {
      return new Refused(Fault.TOO_LARGE, received.size() + " bytes");
    }
    ParsedEnvelope envelope;
    try {
      envelope = ParsedEnvelope.of(received);
    } catch (IllegalArgumentException e) {
      return new Refused(Fault.BAD_HEADER, String.valueOf(e.getMessage()));
    }
    var newer = envelope.formatRefusal();
    if (newer.isPresent()) {
      return checkRole(received, envelope.sender())
          .or(() -> checkSigner(received, envelope))
          .orElseGet(() -> new Refused(Fault.NEWER_FORMAT, newer.get()));
    }
    var refusal = checkEnvelope(received, envelope);
    return refusal.isPresent() ? refusal.get() : open(received, envelope);
  }

  private Optional<Refused> checkEnvelope(SignedRecord received, ParsedEnvelope envelope) {
    var topic = received.topic();
    return SenderAuthorization.checkTopic(
            topic, envelope.term(), envelope.sender(), envelope.type())
        .or(() -> checkSigner(received, envelope));
  }

  private static Optional<Refused> checkRole(SignedRecord received, Sender sender) {
    var topic = received.topic();
    return topic.writers().contains(sender.role())
        ? Optional.empty()
        : Optional.of(
            new Refused(Fault.NOT_ALLOWED_HERE, sender + " may not write to " + topic.topicName()));
  }

  private Optional<Refused> checkSigner(SignedRecord received, ParsedEnvelope envelope) {
    if (!keys.keysOf(envelope.sender()).contains(envelope.keyId())) {
      var detail = envelope.keyId() + " is not a key of " + envelope.sender();
      return Optional.of(new Refused(Fault.UNKNOWN_KEY, detail));
    }
    return isSigned(received, envelope)
        ? Optional.empty()
        : Optional.of(new Refused(Fault.BAD_SIGNATURE, "not signed by " + envelope.keyId()));
  }

  private boolean isSigned(SignedRecord received, ParsedEnvelope envelope) {
    var content =
        new SignedContent(
            network,
            received.topic(),
            received.key(),
            envelope.typeName(),
            envelope.sender(),
            envelope.term(),
            received.value(),
            envelope.format());
    var digest = content.digest();
    return isSigned(envelope, digest)
        // Also accept a signature over the digest's hash, because remote signers hash their input
        // before signing.
        || isSigned(envelope, Hash32.of(Keccak256.hash(digest.toArray())));
  }

  private static boolean isSigned(ParsedEnvelope envelope, Hash32 digest) {
    return envelope.signature().signerOf(digest).filter(envelope.keyId()::equals).isPresent();
  }

  private Verification open(SignedRecord received, ParsedEnvelope envelope) {
    return switch (MessageCodec.decode(received.value())) {
      case Decoding.Malformed(var reason) -> new Refused(Fault.MALFORMED, reason);
      case Decoding.Decoded decoded -> compare(received, envelope, decoded);
    };
  }

  private Verification compare(
      SignedRecord received, ParsedEnvelope envelope, Decoding.Decoded decoded) {
    var message = decoded.message();
    if (!decoded.sender().equals(envelope.sender()) || MessageType.of(message) != envelope.type()) {
      return new Refused(
          Fault.HEADER_MISMATCH,
          decoded.sender() + " wrote " + MessageType.of(message).wireName() + " into the value");
    }
    var impersonation =
        SenderAuthorization.checkContent(envelope.term(), envelope.sender(), message);
    if (impersonation.isPresent()) {
      return impersonation.get();
    }
    if (!RecordKey.of(message).equals(received.key())) {
      return new Refused(Fault.WRONG_RECORD_KEY, received.key().toString());
    }
    // Check a commit vote's own signature too. The commit decision will quote it, and the
    // sequencers reject a decision that contains an invalid signature.
    if (message instanceof Vote vote && !hasSignedBallot(vote, envelope.keyId())) {
      return new Refused(Fault.BAD_SIGNATURE, "the ballot is not signed by " + envelope.keyId());
    }
    if (message instanceof PreCommitResponse.PreAbort(_, var promise) && !isSigned(promise)) {
      return new Refused(
          Fault.BAD_SIGNATURE, "chain " + promise.from() + " has signed no such promise");
    }
    if (message instanceof L2Block block && !hasSignedHead(envelope.sender(), block)) {
      var detail = "%s has not signed the head %s".formatted(envelope.sender(), block.ref());
      return new Refused(Fault.BAD_HEAD_SIGNATURE, detail);
    }
    return new Verified(message, envelope.sender(), envelope.term());
  }

  private boolean isSigned(PartnerStatement word) {
    return new VoteSignatures(network)
        .signerOf(word.statement(), word.signature())
        .filter(keys.keysOf(new Sender.Sequencer(word.from()))::contains)
        .isPresent();
  }

  private boolean hasSignedBallot(Vote vote, Address key) {
    return !(vote.ballot() instanceof Ballot.Commit ballot)
        || new VoteSignatures(network)
            .signerOf(vote.statementWith(ballot), ballot.signature())
            .equals(Optional.of(key));
  }

  /**
   * Checks that a sequencer has signed its block with a registered key, because one bad block
   * signature would make L1 reject the whole superblock. Returns true for other senders: the block
   * store may resend blocks that are unsigned, or signed with an old key.
   */
  private boolean hasSignedHead(Sender sender, L2Block block) {
    return !(sender instanceof Sender.Sequencer)
        || new HeadDomain(network)
            .signerOf(block)
            .filter(keys.keysOf(sender)::contains)
            .isPresent();
  }
}
