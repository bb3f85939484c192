package network.superblock.messages.envelope;

import static network.superblock.messages.envelope.EnvelopeHeader.KEY_ID;
import static network.superblock.messages.envelope.EnvelopeHeader.MESSAGE_TYPE;
import static network.superblock.messages.envelope.EnvelopeHeader.SENDER;
import static network.superblock.messages.envelope.EnvelopeHeader.SIGNATURE;
import static network.superblock.messages.envelope.EnvelopeHeader.TERM;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.MessageType;
import network.superblock.messages.RecordKey;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.SignedRecord.Header;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;

/** Signs the Kafka records of one sender. Thread-safe. */
public final class EnvelopeSigner {

  /** The leadership term in a Kafka record whose topic does not fence stale leaders. */
  static final Term NO_TERM = new Term(0);

  private final NetworkId network;
  private final Sender sender;
  private final Signer signer;
  private final VoteSignatures votes;

  public EnvelopeSigner(NetworkId network, Sender sender, Signer signer) {
    this.network = network;
    this.sender = sender;
    this.signer = signer;
    this.votes = new VoteSignatures(network);
  }

  public Sender sender() {
    return sender;
  }

  /** Signs a message for a topic without leadership terms. */
  public SignedRecord sign(Topic topic, ProtocolMessage message) {
    return sign(topic, NO_TERM, message);
  }

  /**
   * Encodes and signs a message as a Kafka record. Also signs the statement of an unsigned commit
   * vote, start or pre-commit with the same key.
   *
   * @param term the writer's leadership term, or 0 if it has none
   * @throws IllegalArgumentException if this sender may not write the message to the topic, or the
   *     message is too large or cannot be encoded
   */
  public SignedRecord sign(Topic topic, Term term, ProtocolMessage message) {
    var type = MessageType.of(message);
    SenderAuthorization.checkTopic(topic, term, sender, type)
        .or(() -> SenderAuthorization.checkContent(term, sender, message))
        .ifPresent(refusal -> {
          throw new IllegalArgumentException(refusal.detail());
        });
    var signingKey = signer.current();
    var value = MessageCodec.encode(sender, withSignedStatement(message, signingKey));
    var key = RecordKey.of(message);
    var digest = new SignedContent(network, topic, key, type, sender, term, value).digest();

    var headers =
        List.of(
            Header.of(MESSAGE_TYPE, type.wireName()),
            Header.of(SENDER, sender.id()),
            Header.of(KEY_ID, signingKey.address().toString()),
            Header.of(SIGNATURE, signingKey.sign(digest).bytes().toHex()),
            Header.of(TERM, term.toString()));
    var signed = new SignedRecord(topic, key, headers, value);
    if (signed.size() > topic.maxMessageBytes()) {
      throw new IllegalArgumentException(
          type + " of " + signed.size() + " bytes is too large for " + topic.topicName());
    }
    return signed;
  }

  private ProtocolMessage withSignedStatement(ProtocolMessage message, Signer key) {
    return switch (message) {
      case Vote vote
          when vote.ballot() instanceof Ballot.Commit ballot && ballot.signature().isEmpty() ->
          vote.with(votes.sign(vote, ballot, key));
      case SlotRecord.StartSc start when start.signature().filter(Bytes::isEmpty).isPresent() ->
          new SlotRecord.StartSc(
              start.instance(), start.bundle(), Optional.of(votes.sign(start.statement(), key)));
      case SlotRecord.PreCommit record when record.signature().isEmpty() ->
          record.signed(votes.sign(record.statement(), key));
      default -> message;
    };
  }
}
