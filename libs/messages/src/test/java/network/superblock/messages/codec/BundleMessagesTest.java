package network.superblock.messages.codec;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.LogsDigest;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.RequestLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundleMessagesTest {

  private static final Sender SENDER = Sender.parse("sequencer/77777");
  private static final XtRequest SECOND = new XtRequest(Samples.XT.transactions().reversed());
  private static final Bundle BUNDLE = Bundle.of(Samples.XT, SECOND);
  private static final SortedMap<ChainId, Hash32> BASES =
      new TreeMap<>(Map.of(Samples.A, Samples.hash(1), Samples.B, Samples.hash(2)));

  static Stream<ProtocolMessage> messages() {
    var blamed = List.of(SECOND.id());
    var refusal = new VoteRefusal(VoteRefusal.Cause.STALE_PLAN, "");
    var digests = List.of(MailboxDigest.NONE, new MailboxDigest(SECOND.id().hash(), Hash32.ZERO));
    var ping = Samples.circMessage();
    var empty = new MailboxMessage(ping.header().withLabel(Bytes.EMPTY), Bytes.EMPTY);
    var logs = new TreeMap<>(Map.of(Samples.B, List.of(new LogsDigest(-7), LogsDigest.UNKNOWN)));
    var planned =
        new Bundle(BUNDLE.xts(), List.of(List.of(ping, empty), List.of(ping)), BASES, logs);
    var counted =
        new Decision.CountedVote(
            new VoteNumber(1), Samples.withPlan(Samples.COMMIT, planned.planHash()));
    return Stream.of(
        new StartSc(Samples.INSTANCE, BUNDLE),
        new StartSc(Samples.INSTANCE, planned),
        new StartSc(Samples.INSTANCE, planned.abortingIfLate()),
        new StartSc(
            Samples.INSTANCE, new Bundle(BUNDLE.xts(), List.of(List.of(), List.of(ping)), BASES)),
        new SlotRecord.Decided(
            Samples.INSTANCE,
            BUNDLE.ids(),
            new Decision.Commit(new TreeMap<>(Map.of(Samples.A, counted)))),
        vote(new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.TOO_SLOW, ""), blamed)),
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
        new XtOffer(Samples.INSTANCE, planned));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void comesBackAsItWas(ProtocolMessage message) {
    assertThat(MessageCodec.decode(MessageCodec.encode(SENDER, message)))
        .isEqualTo(new Decoding.Decoded(SENDER, message));
  }

  @Test
  void aBundleCannotHoldAnXtTwice() {
    var twice = BundleCodec.toWire(new StartSc(Samples.INSTANCE, Bundle.of(SECOND, SECOND)));

    assertThatThrownBy(() -> BundleCodec.fromWire(twice)).hasMessageContaining("twice");
  }

  @Test
  void theLargestXtFitsIntoAnOffer() {
    var envelope = 64 * 1024;
    var chains =
        LongStream.range(0, RequestLimits.MAX_CHAINS)
            .mapToObj(i -> new ChainId(Long.MAX_VALUE - i))
            .toList();
    var perChain = RequestLimits.MAX_TRANSACTIONS_PER_CHAIN;
    var transaction = Bytes.of(new byte[RequestLimits.MAX_BYTES / chains.size() / perChain]);
    var data = Bytes.of(new byte[InboxLimits.MAX_BYTES / InboxLimits.MAX_MESSAGES + 1]);
    var app = Samples.circMessage().header().sender();
    var legs = new ArrayList<TransactionRequest>();
    var messages = new ArrayList<MailboxMessage>();
    var bases = new TreeMap<ChainId, Hash32>();
    for (var chain : chains) {
      var header = new MailboxHeader(chains.getFirst(), chain, app, app, Hash32.ZERO, Bytes.EMPTY);
      legs.add(new TransactionRequest(chain, nCopies(perChain, transaction)));
      messages.addAll(nCopies(InboxLimits.MAX_MESSAGES, new MailboxMessage(header, data)));
      bases.put(chain, Hash32.ZERO);
    }
    var bundle = new Bundle(List.of(new XtRequest(legs)), List.of(messages), bases);
    var offer = new XtOffer(Samples.INSTANCE, bundle);

    var value = MessageCodec.encode(SENDER, offer);

    assertThat(MessageCodec.decode(value)).isEqualTo(new Decoding.Decoded(SENDER, offer));
    assertThat(value.size() + envelope).isLessThan(Topic.XT.maxMessageBytes());
    assertThat(Topic.XT.maxMessageBytes()).isLessThan(Topic.SLOT.maxMessageBytes());
  }

  private static Vote vote(Ballot ballot) {
    return new Vote(Samples.INSTANCE, BUNDLE.firstId(), Samples.A, new VoteNumber(1), ballot);
  }
}
