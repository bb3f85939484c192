package network.superblock.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CircBatch;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundleMessagesTest {

  private static final Sender SENDER = Sender.parse("sequencer/77777");
  private static final XtRequest SECOND = new XtRequest(Samples.XT.transactions().reversed());
  private static final Bundle BUNDLE = Bundle.of(Samples.XT, SECOND);

  static Stream<ProtocolMessage> messages() {
    var blamed = List.of(SECOND.id());
    var refusal = new VoteRefusal(VoteRefusal.Cause.HEAD_MOVED, "");
    var digests = List.of(MailboxDigest.NONE, new MailboxDigest(SECOND.id().hash(), Hash32.ZERO));
    var message = Samples.circMessage().messages().getFirst();
    return Stream.of(
        new StartSc(Samples.INSTANCE, BUNDLE),
        new StartSc(Samples.INSTANCE, new Bundle(BUNDLE.xts(), true)),
        new CircBatch(
            Samples.INSTANCE, List.of(message, new CircMessage(SECOND.id(), message.message()))),
        vote(new Ballot.Abort(refusal, blamed)),
        vote(
            new Ballot.Commit(
                Samples.COMMIT.candidate(),
                new Digests(new TreeMap<>(Map.of(Samples.B, digests))),
                Samples.COMMIT.roots(),
                BUNDLE.hash())),
        new SlotRecord.Decided(
            Samples.INSTANCE,
            BUNDLE.ids(),
            new Decision.Abort(new AbortReason.VotedDown(Samples.A, refusal), blamed)),
        new XtOffer(
            Samples.SLOT,
            0,
            SECOND,
            SECOND.id(),
            0,
            Instant.EPOCH,
            Instant.EPOCH,
            List.of(message.message().header().sender()),
            Lane.ESTABLISHED));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void comesBackAsItWas(ProtocolMessage message) {
    assertThat(MessageCodec.decode(MessageCodec.encode(SENDER, message)))
        .isEqualTo(new Decoding.Decoded(SENDER, message));
  }

  @Test
  void aBatchCannotCarryAMessageOfAnotherSource() {
    var own = InstanceCodec.toWire(Samples.circMessage());
    var forged =
        own.toBuilder()
            .addMore(own.toBuilder().setSourceChain(Scalars.write(new ChainId(5))))
            .build();

    assertThatThrownBy(() -> InstanceCodec.fromWire(forged)).hasMessageContaining("one source");
  }

  @Test
  void aBundleCannotHoldAnXtTwice() {
    var twice = InstanceCodec.toWire(new StartSc(Samples.INSTANCE, Bundle.of(SECOND, SECOND)));

    assertThatThrownBy(() -> InstanceCodec.fromWire(twice)).hasMessageContaining("twice");
  }

  @Test
  void everyBatchFitsIntoARecord() {
    var header = Samples.circMessage().messages().getFirst().message().header();
    var messages =
        Stream.of(399, 512, 512, 1)
            .map(kib ->
                new CircMessage(
                    SECOND.id(), new MailboxMessage(header, Bytes.of(new byte[kib * 1024]))))
            .toList();

    var batches = CircBatch.pack(Samples.INSTANCE, messages);

    assertThat(batches).flatMap(CircBatch::messages).isEqualTo(messages);
    assertThat(batches)
        .allMatch(
            batch -> MessageCodec.encode(SENDER, batch).size() < Topic.MAILBOX.maxMessageBytes());
  }

  private static Vote vote(Ballot ballot) {
    return new Vote(Samples.INSTANCE, BUNDLE.firstId(), Samples.A, new VoteNumber(1), ballot);
  }
}
