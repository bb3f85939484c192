package network.superblock.messages.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.VoteRefusal;

/** One message of every kind and of every variant of a kind, named as its golden file. */
public final class Samples {

  public static final ChainId A = new ChainId(77777);
  public static final ChainId B = new ChainId(88888);
  public static final Slot SLOT = new Slot(7);

  /** The request of the specification's vector. */
  public static final XtRequest XT =
      new XtRequest(
          List.of(
              new TransactionRequest(A, List.of(Bytes.fromHex("dead"))),
              new TransactionRequest(B, List.of(Bytes.fromHex("beef"), Bytes.fromHex("01")))));

  public static final InstanceId INSTANCE = new InstanceId(SLOT, new SequenceNumber(3));

  static final XtId OTHER_XT = new XtId(hash(0x77));
  static final VoteRefusal REVERTED =
      new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "execution reverted: no funds");
  static final BlockRef HEAD_OF_A = new BlockRef(new BlockNumber(11), hash(0x0a));
  private static final BlockRef HEAD_OF_B = new BlockRef(new BlockNumber(2999), hash(0x0b));
  static final L1BlockRef L1_BLOCK = new L1BlockRef(19_000_000, hash(0x11));
  static final Instant BLOCK_TIME = Instant.ofEpochSecond(1_800_000_000);
  static final MailboxRoots MAILBOX =
      new MailboxRoots(sorted(Map.of(B, new PairRoots(hash(0x21), hash(0x22)))));
  static final ChainHead HEAD = new ChainHead(new BlockNumber(12), hash(0x0c), BLOCK_TIME, MAILBOX);
  static final CandidateRef CANDIDATE =
      new CandidateRef(new BlockNumber(13), hash(0x0d), hash(0x0c));
  static final CommittedBundle COMMITTED = new CommittedBundle(List.of(XT.id()), chains(A, B));
  static final Ledger LEDGER =
      new Ledger(
          new SuperblockNumber(41),
          hash(0x41),
          new Slot(4),
          new Slot(6),
          new Slot(5),
          sorted(
              Map.of(
                  A,
                  new RollupLedger(
                      new BlockRef(new BlockNumber(0), hash(0x0e)),
                      Membership.LEFT,
                      new ChainHead(new BlockNumber(11), hash(0x0a), BLOCK_TIME, MAILBOX),
                      sorted(Map.of(new Slot(0), HEAD, new Slot(7), HEAD)),
                      sorted(Map.of(INSTANCE, hash(0x0d))),
                      3),
                  B,
                  new RollupLedger(
                      HEAD_OF_B,
                      Membership.ACTIVE,
                      new ChainHead(
                          new BlockNumber(2999), hash(0x0b), Instant.EPOCH, MailboxRoots.EMPTY),
                      new TreeMap<>(),
                      new TreeMap<>(),
                      0))),
          sorted(Map.of(INSTANCE, COMMITTED)),
          new RollBacks(1, new Slot(0), chains(), 0),
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>());

  static final Ballot.Commit COMMIT =
      new Ballot.Commit(
          CANDIDATE,
          new Digests(sorted(Map.of(B, List.of(new MailboxDigest(hash(0x31), Hash32.ZERO))))),
          new MailboxRoots(sorted(Map.of(B, new PairRoots(hash(0x35), hash(0x36))))),
          hash(0x32),
          Hash32.ZERO,
          hash(0x33).bytes().concat(hash(0x34).bytes()));

  private Samples() {}

  private static SlotOpening opening() {
    return new SlotOpening(
        SLOT,
        2,
        sorted(Map.of(A, HEAD_OF_A, B, HEAD_OF_B)),
        L1_BLOCK,
        new InputOffsets(sorted(Map.of("sbcp.vote-0", 120L, "sbcp.xt-3", 0L))),
        LEDGER);
  }

  public static SortedMap<String, ProtocolMessage> all() {
    var all = new TreeMap<String, ProtocolMessage>();
    all.put("xt_request", XT);
    all.put("start_sc", new StartSc(INSTANCE, Bundle.of(XT)));
    all.put("start_sc-planned", new StartSc(INSTANCE, planned(circMessage())));
    all.put("start_slot", new StartSlot(opening()));
    all.put(
        "roll_back_and_start_slot", new RollBackAndStartSlot(opening(), new SuperblockNumber(44)));
    all.put("request_seal", new RequestSeal(SLOT, List.of(OTHER_XT, XT.id())));
    all.put("request_seal-empty", new RequestSeal(SLOT, List.of()));
    all.put("l2_block", block());
    all.put("l2_block-bare", bareBlock());
    all.put(
        "l2_block-signed",
        bareBlock()
            .withHead(
                new HeadSignature(2, hash(0x71), hash(0x72).bytes().concat(hash(0x73).bytes()))));
    all.put("l2_block-candidate", new CandidateBlock(INSTANCE, new VoteNumber(2), block()));
    all.put("l2_block_request", new BlockRequest(A, HEAD_OF_A));
    all.put("sequencer_claim", new SequencerClaim(A, new Term(4), "sequencer-0"));
    all.put("leader_claim", new LeaderClaim(new Term(4), "slot-1"));
    all.put("xt_offer", new XtOffer(INSTANCE, planned(circMessage())));
    all.put("xt_cancellation", new XtCancellation(SLOT, XT.id()));
    all.put("preconf_commitment", new PreconfirmationRecord.Commitment(A, Bytes.of(new byte[382])));
    all.put(
        "preconf_txlist", new PreconfirmationRecord.TxList(A, hash(0x71), Bytes.fromHex("789c03")));
    addVotes(all);
    all.putAll(RewindSamples.all());
    all.putAll(PublisherSamples.all());
    return all;
  }

  public static ProtocolMessage named(String name) {
    return Objects.requireNonNull(all().get(name), name);
  }

  private static void addVotes(SortedMap<String, ProtocolMessage> all) {
    all.put("vote-commit", vote(COMMIT));
    all.put("vote-commit-plan", vote(withPlan(COMMIT, hash(0x37))));
    all.put("vote-commit-lifetime", vote(COMMIT).withLifetime(Duration.ofMillis(1_200)));
    for (var cause : VoteRefusal.Cause.values()) {
      all.put("vote-abort-" + cause, vote(new Ballot.Abort(new VoteRefusal(cause, ""))));
    }
    all.put("vote-abort", vote(new Ballot.Abort(REVERTED)));
    all.put("vote_withdrawn", new VoteWithdrawn(INSTANCE, A, new VoteNumber(2)));
  }

  public static Ballot.Commit withPlan(Ballot.Commit ballot, Hash32 plan) {
    return new Ballot.Commit(
        ballot.candidate(),
        ballot.digests(),
        ballot.roots(),
        ballot.bundle(),
        plan,
        ballot.signature());
  }

  private static Vote vote(Ballot ballot) {
    return new Vote(INSTANCE, XT.id(), A, new VoteNumber(2), ballot);
  }

  /** The plan of {@link #XT} has these messages, and names the state of one rollup. */
  static Bundle planned(MailboxMessage... messages) {
    return new Bundle(List.of(XT), List.of(List.of(messages)), sorted(Map.of(A, hash(0x51))));
  }

  public static MailboxMessage circMessage() {
    var header =
        new MailboxHeader(
            A,
            B,
            Address.fromHex("11".repeat(20)),
            Address.fromHex("22".repeat(20)),
            new Hash32(Bytes.of(padded(42))),
            Bytes.of("PING".getBytes(UTF_8)));
    return new MailboxMessage(header, Bytes.fromHex("48656c6c6f"));
  }

  public static L2Block block() {
    var proof =
        new BlockEvidence.StorageProof(
            hash(0x61), hash(0x62), List.of(Bytes.fromHex("c0"), Bytes.fromHex("c101")));
    return new L2Block(
        SLOT,
        A,
        new BlockNumber(12),
        hash(0x0c),
        hash(0x0a),
        List.of(XT.id()),
        Bytes.fromHex("f90102"),
        List.of(Bytes.fromHex("0102")),
        new BlockEvidence(
            List.of(Bytes.fromHex("02f9"), Bytes.EMPTY),
            List.of(Bytes.fromHex("f8")),
            List.of(proof)));
  }

  private static L2Block bareBlock() {
    return new L2Block(
        new Slot(0),
        A,
        new BlockNumber(12),
        hash(0x0c),
        hash(0x0a),
        List.of(),
        Bytes.fromHex("f90102"),
        List.of(),
        BlockEvidence.NONE);
  }

  public static Hash32 hash(int fill) {
    var bytes = new byte[32];
    Arrays.fill(bytes, (byte) fill);
    return Hash32.of(bytes);
  }

  private static byte[] padded(long value) {
    var bytes = new byte[32];
    var minimal = BigInteger.valueOf(value).toByteArray();
    System.arraycopy(minimal, 0, bytes, 32 - minimal.length, minimal.length);
    return bytes;
  }

  static SortedSet<ChainId> chains(ChainId... chains) {
    return new TreeSet<>(List.of(chains));
  }

  static <K, V> SortedMap<K, V> sorted(Map<K, V> map) {
    return new TreeMap<>(map);
  }
}
