package network.superblock.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.protocol.message.vote.VoteRefusal;

/** Three rollups, a 12 s slot and what can be said about them. */
public final class Fixtures {

  public static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");
  public static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          GENESIS, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));

  public static final ChainId A = new ChainId(77777);
  public static final ChainId B = new ChainId(88888);
  public static final ChainId C = new ChainId(99999);
  public static final Slot SLOT = new Slot(5);
  public static final Ledger GENESIS_LEDGER = Ledger.genesis(hash("genesis superblock"));
  public static final VoteRefusal REVERTED =
      new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "execution reverted");

  private Fixtures() {}

  public static BlockRef block(ChainId chain, long number) {
    return new BlockRef(new BlockNumber(number), hash("block " + number + " of " + chain));
  }

  /** The publisher checks no signature, but it settles only heads that have one. */
  public static ChainHead head(ChainId chain, long number, Instant at, MailboxRoots changed) {
    return new ChainHead(
        new BlockNumber(number),
        block(chain, number).hash(),
        at,
        changed,
        new HeadSignature(0, Hash32.ZERO, Bytes.of(new byte[64])));
  }

  public static XtRequest xt(String salt, ChainId... chains) {
    return new XtRequest(
        Stream.of(chains)
            .map(c -> new TransactionRequest(c, List.of(Bytes.of((salt + c).getBytes(UTF_8)))))
            .toList());
  }

  /** A bundle of one xT, whose plan has a message from A to B for each label. */
  public static Bundle planned(XtRequest xt, String... labels) {
    var app = Address.fromHex("11".repeat(20));
    var messages =
        Stream.of(labels)
            .map(label -> Bytes.of(label.getBytes(UTF_8)))
            .map(label -> new MailboxHeader(A, B, app, app, Hash32.ZERO, label))
            .map(header -> new MailboxMessage(header, Bytes.EMPTY))
            .toList();
    return new Bundle(List.of(xt), List.of(messages), new TreeMap<>(Map.of(A, hash("base"))));
  }

  /** The offer of a queue that has read so many starts of the slot. */
  public static XtOffer offer(Slot slot, XtRequest xt, int startsRead) {
    return new XtOffer(instance(slot, startsRead), Bundle.of(xt));
  }

  public static InstanceId instance(Slot slot, int sequence) {
    return new InstanceId(slot, new SequenceNumber(sequence));
  }

  public static StartSc startSc(InstanceId instance, XtRequest xt) {
    return StartSc.of(instance, Bundle.of(xt));
  }

  public static Vote votesFor(InstanceId instance, XtRequest xt, ChainId from, int number) {
    return votesFor(startSc(instance, xt), from, number);
  }

  public static Vote votesFor(StartSc start, ChainId from, int number) {
    var bundle = start.bundle();
    return new Vote(
        start.instance(),
        bundle.firstId(),
        from,
        new VoteNumber(number),
        ballot(bundle, from, number));
  }

  public static Vote votesAgainst(
      InstanceId instance, XtRequest xt, ChainId from, VoteRefusal refusal) {
    return new Vote(instance, xt.id(), from, new VoteNumber(1), new Ballot.Abort(refusal));
  }

  /** The same vote of a chain that sent {@code peer} something. */
  public static Vote votesHavingSent(
      InstanceId instance, XtRequest xt, ChainId from, ChainId peer) {
    return votesHavingSent(startSc(instance, xt), from, peer);
  }

  public static Vote votesHavingSent(StartSc start, ChainId from, ChainId peer) {
    var plain = ballot(start.bundle(), from, 1);
    return votesFor(start, from, 1)
        .with(
            new Ballot.Commit(
                plain.candidate(), digests(peer), plain.roots(), plain.bundle(), plain.plan()));
  }

  public static VoteWithdrawn withdraws(InstanceId instance, ChainId from, int number) {
    return new VoteWithdrawn(instance, from, new VoteNumber(number));
  }

  public static CandidateAccepted accepts(InstanceId instance, ChainId chain, int number) {
    return accepts(instance, chain, number, Digests.NONE);
  }

  /** A valid candidate block that shows messages to {@code peer}. */
  public static CandidateAccepted acceptsHavingSent(
      InstanceId instance, ChainId chain, ChainId peer) {
    return accepts(instance, chain, 1, digests(peer));
  }

  private static CandidateAccepted accepts(
      InstanceId instance, ChainId chain, int number, Digests digests) {
    return new CandidateAccepted(
        chain,
        instance,
        new VoteNumber(number),
        candidate(chain, number),
        digests,
        CheckedBy.EVIDENCE);
  }

  private static Digests digests(ChainId peer) {
    return new Digests(
        new TreeMap<>(Map.of(peer, List.of(new MailboxDigest(hash("sent"), Hash32.ZERO)))));
  }

  public static Rejected rejects(ChainId chain, int number) {
    return new Rejected(
        chain, new BlockRef(new BlockNumber(2), candidate(chain, number)), "STATE_ROOT", "");
  }

  public static Decided commits(InstanceId instance, XtRequest xt) {
    return commits(instance, xt, 1);
  }

  static Decided commits(InstanceId instance, XtRequest xt, int number) {
    SortedMap<ChainId, CountedVote> votes = new TreeMap<>();
    for (var chain : xt.chains()) {
      votes.put(
          chain, new CountedVote(new VoteNumber(number), ballot(Bundle.of(xt), chain, number)));
    }
    return new Decided(instance, List.of(xt.id()), new Decision.Commit(votes));
  }

  public static Decided aborts(InstanceId instance, XtRequest xt, AbortReason reason) {
    return new Decided(instance, List.of(xt.id()), Decision.abort(reason));
  }

  /** An accepted block of a chain, whose mailbox it changed if it holds an xT. */
  public static Accepted accepted(ChainId chain, long number, Instant at, InstanceId... xts) {
    return new Accepted(
        chain,
        head(chain, number, at, MailboxRoots.EMPTY),
        block(chain, number - 1).hash(),
        Arrays.asList(xts),
        CheckedBy.EVIDENCE);
  }

  public static Hash32 candidate(ChainId chain, int number) {
    return hash("candidate " + number + " of " + chain);
  }

  public static Hash32 hash(String of) {
    return Hash32.of(Keccak256.hash(of.getBytes(UTF_8)));
  }

  private static Ballot.Commit ballot(Bundle bundle, ChainId chain, int number) {
    return new Ballot.Commit(
        new CandidateRef(new BlockNumber(2), candidate(chain, number), block(chain, 1).hash()),
        Digests.NONE,
        MailboxRoots.EMPTY,
        bundle.hash(),
        bundle.planHash());
  }
}
