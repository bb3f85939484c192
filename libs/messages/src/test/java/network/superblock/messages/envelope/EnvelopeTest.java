package network.superblock.messages.envelope;

import static network.superblock.messages.envelope.EnvelopeSigner.NO_TERM;
import static network.superblock.messages.envelope.Network.KEY_A;
import static network.superblock.messages.envelope.Network.KEY_B;
import static network.superblock.messages.envelope.Network.NETWORK;
import static network.superblock.messages.envelope.Network.ROTATED_KEY_A;
import static network.superblock.messages.envelope.Network.SEQUENCER_A;
import static network.superblock.messages.envelope.Network.SEQUENCER_B;
import static network.superblock.messages.envelope.Network.SLOT_KEY;
import static network.superblock.messages.envelope.Network.SLOT_SERVICE;
import static network.superblock.messages.envelope.Network.TERM;
import static network.superblock.messages.envelope.Network.VERIFIER;
import static network.superblock.messages.envelope.Network.assertRefused;
import static network.superblock.messages.envelope.Network.keyOf;
import static network.superblock.messages.envelope.Network.senderOf;
import static network.superblock.messages.envelope.Network.withValue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.MessageType;
import network.superblock.messages.RecordKey;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Samples;
import network.superblock.messages.envelope.Verification.Fault;
import network.superblock.messages.envelope.Verification.Refused;
import network.superblock.messages.envelope.Verification.Verified;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreCommitResponse;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.superblock.HeadDomain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class EnvelopeTest {

  private static final HeadDomain HEADS = new HeadDomain(NETWORK);

  private final EnvelopeSigner sequencerA = new EnvelopeSigner(NETWORK, SEQUENCER_A, KEY_A);
  private final EnvelopeSigner slotService = new EnvelopeSigner(NETWORK, SLOT_SERVICE, SLOT_KEY);

  private final Vote vote = signedBy(KEY_A, (Vote) Samples.named("vote-commit"));

  static Stream<String> names() {
    return Samples.all().keySet().stream();
  }

  /** Every message on every topic from every role: believed exactly where it is admitted. */
  @ParameterizedTest
  @MethodSource("names")
  void believesAMessageWhereItsSenderMayWriteIt(String name) {
    var sample = Samples.named(name);
    var message =
        switch (sample) {
          case L2Block block -> HEADS.sign(block, Hash32.ZERO, KEY_A);
          case Vote cast -> signedBy(KEY_A, cast);
          case PreCommitResponse.PreAbort(var from, var promise) ->
              new PreCommitResponse.PreAbort(
                  from,
                  promise.signed(new VoteSignatures(NETWORK).sign(promise.statement(), KEY_B)));
          default -> sample;
        };
    var positions = 0;
    for (var topic : Topic.values()) {
      var term = topic.hasTerms() ? TERM : NO_TERM;
      for (var role : Role.values()) {
        if (!topic.admits(role, MessageType.of(message))) {
          continue;
        }
        var sender = senderOf(role);
        var signed = new EnvelopeSigner(NETWORK, sender, keyOf(role)).sign(topic, term, message);
        assertThat(VERIFIER.verify(signed)).isEqualTo(new Verified(message, sender, term));
        positions++;
      }
    }
    assertThat(positions).isPositive();
  }

  @ParameterizedTest
  @EnumSource(
      value = EnvelopeHeader.class,
      names = {"MESSAGE_TYPE", "SENDER", "KEY_ID", "SIGNATURE", "TERM"})
  void refusesEveryHeaderThatIsMissingRepeatedOrCorrupted(EnvelopeHeader name) {
    var signed = sequencerA.sign(Topic.VOTE, vote);
    var text = signed.header(name).orElseThrow();
    var without =
        signed.headers().stream().filter(header -> !header.key().equals(name.key())).toList();
    var repeated = Stream.concat(signed.headers().stream(), Stream.of(header(signed, name)));

    assertRefused(withHeaders(signed, without), Fault.BAD_HEADER);
    assertRefused(withHeaders(signed, repeated.toList()), Fault.BAD_HEADER);
    for (var corrupted : List.of("", text + " ", " " + text, "0" + text, text + "\u00e9", "X")) {
      assertRefused(signed.with(name, corrupted), Fault.BAD_HEADER);
    }
    for (var i = 0; i < text.length(); i++) {
      var other = text.charAt(i) == '1' ? '2' : '1';
      var changed = text.substring(0, i) + other + text.substring(i + 1);
      assertThat(VERIFIER.verify(signed.with(name, changed))).isInstanceOf(Refused.class);
    }
  }

  @Test
  void refusesAHeaderThatIsAnotherValidOne() {
    var signed = sequencerA.sign(Topic.VOTE, vote);
    var other = sequencerA.sign(Topic.VOTE, Samples.named("vote-abort"));

    assertRefused(signed.with(EnvelopeHeader.MESSAGE_TYPE, "l2_block"), Fault.NOT_ALLOWED_HERE);
    assertRefused(signed.with(EnvelopeHeader.SENDER, SEQUENCER_B.id()), Fault.UNKNOWN_KEY);
    assertRefused(
        signed.with(EnvelopeHeader.KEY_ID, KEY_B.address().toString()), Fault.UNKNOWN_KEY);
    assertRefused(
        signed.with(EnvelopeHeader.KEY_ID, ROTATED_KEY_A.address().toString()),
        Fault.BAD_SIGNATURE);
    assertRefused(
        signed.with(EnvelopeHeader.SIGNATURE, text(other, EnvelopeHeader.SIGNATURE)),
        Fault.BAD_SIGNATURE);
    assertRefused(signed.with(EnvelopeHeader.TERM, "1"), Fault.BAD_SIGNATURE);
  }

  @Test
  void refusesABlockWhoseHeadItsSequencerHasNotSigned() {
    var block = Samples.block().withRewinds(2);
    var good = HEADS.sign(block, Hash32.ZERO, ROTATED_KEY_A);
    var signature = good.head().signature();
    assertThat(VERIFIER.verify(sequencerA.sign(Topic.BLOCK, good))).isInstanceOf(Verified.class);

    // L1 takes only an s in the lower half of the group's order.
    var highS = signature.slice(0, 32).concat(Bytes.fromHex("7f" + "ff".repeat(31)));
    for (var bad :
        List.of(
            block,
            HEADS.sign(block, Hash32.ZERO, KEY_B),
            new HeadDomain(new NetworkId("other")).sign(block, Hash32.ZERO, KEY_A),
            block.withHead(new HeadSignature(3, Hash32.ZERO, signature)),
            block.withHead(new HeadSignature(2, Samples.hash(1), signature)),
            block.withHead(new HeadSignature(2, Hash32.ZERO, highS)))) {
      assertRefused(sequencerA.sign(Topic.BLOCK, bad), Fault.BAD_HEAD_SIGNATURE);
    }
  }

  @Test
  void signsAVoteThatHasNoSignatureYet() {
    var unsigned = vote.with(((Ballot.Commit) vote.ballot()).signed(Bytes.EMPTY));

    assertThat(VERIFIER.verify(sequencerA.sign(Topic.VOTE, unsigned)))
        .isEqualTo(new Verified(vote, SEQUENCER_A, NO_TERM));
  }

  /** A partner would refuse the commit, and the voter would have split the xT. */
  @Test
  void refusesAVoteWhoseOwnSignatureWouldNotProveIt() {
    var ballot = (Ballot.Commit) vote.ballot();
    for (var bad :
        List.of(
            signedBy(KEY_B, vote),
            signedBy(ROTATED_KEY_A, vote),
            vote.with(new VoteSignatures(new NetworkId("other")).sign(vote, ballot, KEY_A)),
            vote.with(
                new Ballot.Commit(
                    ballot.candidate(),
                    ballot.digests(),
                    MailboxRoots.EMPTY,
                    ballot.bundle(),
                    ballot.plan(),
                    ballot.signature())),
            vote.with(Samples.withPlan(ballot, Samples.hash(1))),
            vote.with(ballot.signed(Bytes.of((byte) 1))))) {
      assertRefused(sequencerA.sign(Topic.VOTE, bad), Fault.BAD_SIGNATURE);
    }
  }

  private static Vote signedBy(SigningKey key, Vote vote) {
    return vote.ballot() instanceof Ballot.Commit ballot
        ? vote.with(new VoteSignatures(NETWORK).sign(vote, ballot, key))
        : vote;
  }

  @Test
  void refusesAnotherTerm() {
    var signed = slotService.sign(Topic.SLOT, TERM, Samples.named("request_seal"));
    assertRefused(signed.with(EnvelopeHeader.TERM, "5"), Fault.BAD_SIGNATURE);
    assertRefused(signed.with(EnvelopeHeader.TERM, "0"), Fault.NOT_ALLOWED_HERE);
  }

  @Test
  void refusesEveryChangedByteOfTheValue() {
    var signed = sequencerA.sign(Topic.VOTE, vote);
    for (var i = 0; i < signed.value().size(); i++) {
      var changed = signed.value().toArray();
      changed[i] ^= 1;
      assertRefused(withValue(signed, Bytes.of(changed)), Fault.BAD_SIGNATURE);
    }
  }

  @Test
  void refusesAnotherRecordKey() {
    var signed = sequencerA.sign(Topic.VOTE, vote);
    var moved =
        new SignedRecord(signed.topic(), RecordKey.of(Samples.B), signed.headers(), signed.value());
    assertRefused(moved, Fault.BAD_SIGNATURE);
  }

  @ParameterizedTest
  @EnumSource(Topic.class)
  void refusesAReplayOnAnotherTopic(Topic other) {
    if (other == Topic.BLOCK) {
      return;
    }
    var signed = sequencerA.sign(Topic.BLOCK, Samples.block());
    var replayed = new SignedRecord(other, signed.key(), signed.headers(), signed.value());
    assertThat(VERIFIER.verify(replayed)).isInstanceOf(Refused.class);
  }

  /** Where the role would allow it, the signature alone tells two topics apart. */
  @Test
  void signsAnotherDigestForAnotherTopic() {
    assertThat(emptyContent(Topic.BLOCK).digest())
        .isNotEqualTo(emptyContent(Topic.BLOCK_VERDICT).digest());
  }

  private static SignedContent emptyContent(Topic topic) {
    return new SignedContent(
        NETWORK,
        topic,
        RecordKey.of(Samples.A),
        MessageType.L2_BLOCK,
        SEQUENCER_A,
        NO_TERM,
        Bytes.EMPTY);
  }

  @Test
  void refusesAnotherNetworksRecord() {
    var foreign = new EnvelopeSigner(new NetworkId("mainnet"), SEQUENCER_A, KEY_A);
    assertRefused(foreign.sign(Topic.VOTE, vote), Fault.BAD_SIGNATURE);
  }

  @Test
  void refusesWhatIsTooLargeBeforeItLooksAtIt() {
    var signed = sequencerA.sign(Topic.VOTE, vote);
    var large = Bytes.of(new byte[Topic.VOTE.maxMessageBytes()]);
    assertRefused(withValue(signed, large), Fault.TOO_LARGE);
    var tooMany = Topic.SLOT.maxMessageBytes() / 32;
    var xts = Stream.generate(() -> Samples.XT.id()).limit(tooMany).toList();
    assertThatThrownBy(() -> slotService.sign(Topic.SLOT, TERM, new RequestSeal(Samples.SLOT, xts)))
        .hasMessageContaining("too large");
  }

  @Test
  void carriesTraceContextUnsigned() {
    var trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    var traced = sequencerA.sign(Topic.VOTE, vote).with(EnvelopeHeader.TRACE_PARENT, trace);
    assertThat(VERIFIER.verify(traced)).isInstanceOf(Verified.class);
    assertThat(traced.header(EnvelopeHeader.TRACE_PARENT)).contains(trace);
  }

  @Test
  void signsTheSameTwice() {
    assertThat(sequencerA.sign(Topic.VOTE, vote)).isEqualTo(sequencerA.sign(Topic.VOTE, vote));
  }

  /** A fact of the wire: another implementation must sign the same digest. */
  @Test
  void digestsAsCommitted() {
    var content =
        new SignedContent(
            NETWORK,
            Topic.VOTE,
            RecordKey.of(Samples.A),
            MessageType.VOTE,
            SEQUENCER_A,
            TERM,
            Bytes.fromHex("0102"));
    assertThat(content.digest().toString())
        .isEqualTo("0x5920ccdf70a7e2c38f36766f1f9ce8e1cd8f089d225958cabb62a576092ec842");
  }

  private static SignedRecord withHeaders(SignedRecord signed, List<SignedRecord.Header> headers) {
    return new SignedRecord(signed.topic(), signed.key(), headers, signed.value());
  }

  private static SignedRecord.Header header(SignedRecord signed, EnvelopeHeader name) {
    return SignedRecord.Header.of(name, text(signed, name));
  }

  private static String text(SignedRecord signed, EnvelopeHeader name) {
    return signed.header(name).orElseThrow();
  }
}
