package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.bytes;
import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.instance;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.voteNumber;
import static network.superblock.messages.codec.Scalars.write;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.Signature;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxDigest;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteWithdrawn;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;

/** Converts the votes and the decision on a bundle to and from protobuf. */
final class InstanceCodec {

  private static final int MAX_DIGESTS = 4096;

  private InstanceCodec() {}

  static RollupV1.Vote toWire(Vote vote) {
    var out =
        RollupV1.Vote.newBuilder()
            .setSenderChainId(write(vote.from()))
            .setXtId(XtCodec.toWire(vote.xt()))
            .setSlot(vote.instance().slot().value())
            .setXtSequenceNumber(vote.instance().sequence().value())
            .setVoteNumber(vote.number().value())
            .setTermination(TerminationCodec.toWire(vote.termination()));
    vote.lifetime().ifPresent(time -> out.setLifetimeMs(Math.toIntExact(time.toMillis())));
    return switch (vote.ballot()) {
      case Ballot.Commit(
              var candidate,
              var digests,
              var roots,
              var bundle,
              var plan,
              var signature) ->
          out.setVote(true)
              .setBundleHash(write(bundle))
              .setPlanHash(writePlan(plan))
              .setSignature(write(signature))
              .setCandidate(toWire(candidate))
              .addAllMailboxDigests(toWire(digests))
              .addAllMailbox(LedgerCodec.toWire(roots))
              .build();
      case Ballot.Abort(var refusal, var blamed) ->
          out.addAllBlamedXtIds(Scalars.writeXts(blamed))
              .setReason(ReasonCodec.toWire(refusal))
              .build();
    };
  }

  static Vote fromWire(RollupV1.Vote in) {
    require(in.getLifetimeMs() >= 0, "lifetime_ms", "is too long");
    return new Vote(
        instance(in.getSlot(), in.getXtSequenceNumber()),
        XtCodec.fromWire(in.getXtId()),
        chainId(in.getSenderChainId(), "sender_chain_id"),
        voteNumber(in.getVoteNumber()),
        ballot(in),
        Optional.of(Duration.ofMillis(in.getLifetimeMs())).filter(Duration::isPositive),
        TerminationCodec.fromWire(in.getTermination()));
  }

  private static Ballot ballot(RollupV1.Vote in) {
    if (in.getVote()) {
      require(!in.hasReason(), "reason", "is set on a commit vote");
      return new Ballot.Commit(
          candidate(in.hasCandidate(), in.getCandidate()),
          digests(in.getMailboxDigestsList()),
          LedgerCodec.roots(in.getMailboxList()),
          hash(in.getBundleHash(), "bundle_hash"),
          plan(in.getPlanHash()),
          signature(in.getSignature()));
    }
    require(in.getMailboxDigestsCount() == 0, "mailbox_digests", "are set on an abort vote");
    return new Ballot.Abort(
        ReasonCodec.fromWire(in.hasReason(), in.getReason()),
        Scalars.xtIds(in.getBlamedXtIdsList(), "blamed_xt_ids"));
  }

  private static ByteString writePlan(Hash32 plan) {
    return plan.equals(Hash32.ZERO) ? ByteString.EMPTY : write(plan);
  }

  private static Hash32 plan(ByteString in) {
    return in.isEmpty() ? Hash32.ZERO : hash(in, "plan_hash");
  }

  /** Decodes a signature, checking only its size. A consumer that knows the keys must verify it. */
  static Bytes signature(ByteString in) {
    require(in.size() <= Signature.SIZE, "signature", "is too long");
    return bytes(in);
  }

  static RollupV1.Candidate toWire(CandidateRef candidate) {
    return RollupV1.Candidate.newBuilder()
        .setBlockNumber(candidate.number().value())
        .setBlockHash(write(candidate.hash()))
        .setParentHash(write(candidate.parentHash()))
        .build();
  }

  static CandidateRef candidate(boolean present, RollupV1.Candidate in) {
    require(present, "candidate", "is missing");
    return new CandidateRef(
        new BlockNumber(in.getBlockNumber()),
        hash(in.getBlockHash(), "block_hash"),
        hash(in.getParentHash(), "parent_hash"));
  }

  static List<RollupV1.MailboxDigest> toWire(Digests digests) {
    var out = new ArrayList<RollupV1.MailboxDigest>();
    for (var peer : digests.byPeer().entrySet()) {
      for (var digest : peer.getValue()) {
        out.add(
            RollupV1.MailboxDigest.newBuilder()
                .setPeerChainId(write(peer.getKey()))
                .setSent(write(digest.sent()))
                .setReceived(write(digest.received()))
                .build());
      }
    }
    return out;
  }

  static Digests digests(List<RollupV1.MailboxDigest> in) {
    Scalars.requireAtMost(MAX_DIGESTS, in, "mailbox_digests");
    var byPeer = new TreeMap<ChainId, List<MailboxDigest>>();
    for (var digest : in) {
      byPeer
          .computeIfAbsent(
              chainId(digest.getPeerChainId(), "peer_chain_id"), _ -> new ArrayList<>())
          .add(
              new MailboxDigest(
                  hash(digest.getSent(), "sent"), hash(digest.getReceived(), "received")));
    }
    return new Digests(byPeer);
  }

  static RollupV1.VoteWithdrawn toWire(VoteWithdrawn withdrawn) {
    return RollupV1.VoteWithdrawn.newBuilder()
        .setInstance(write(withdrawn.instance()))
        .setChainId(write(withdrawn.from()))
        .setVoteNumber(withdrawn.number().value())
        .build();
  }

  static VoteWithdrawn fromWire(RollupV1.VoteWithdrawn in) {
    return new VoteWithdrawn(
        instance(in.getInstance()),
        chainId(in.getChainId(), "chain_id"),
        voteNumber(in.getVoteNumber()));
  }

  static RollupV1.VoteReleased toWire(VoteReleased released) {
    return RollupV1.VoteReleased.newBuilder()
        .setInstance(write(released.instance()))
        .setChainId(write(released.chain()))
        .setVoteNumber(released.number().value())
        .build();
  }

  static VoteReleased fromWire(RollupV1.VoteReleased in) {
    return new VoteReleased(
        instance(in.getInstance()),
        chainId(in.getChainId(), "chain_id"),
        voteNumber(in.getVoteNumber()));
  }

  static RollupV1.XtsOverdue toWire(XtsOverdue overdue) {
    return RollupV1.XtsOverdue.newBuilder()
        .setInstance(write(overdue.instance()))
        .setChainId(write(overdue.chain()))
        .setHasLeft(overdue.hasLeft())
        .build();
  }

  static XtsOverdue fromWire(RollupV1.XtsOverdue in) {
    return new XtsOverdue(
        instance(in.getInstance()), chainId(in.getChainId(), "chain_id"), in.getHasLeft());
  }

  static RollupV1.Decided toWire(Decided decided) {
    var out =
        RollupV1.Decided.newBuilder()
            .setXtId(XtCodec.toWire(decided.xts().getFirst()))
            .addAllMoreXtIds(Scalars.writeXts(Scalars.allButFirst(decided.xts())))
            .setSlot(decided.instance().slot().value())
            .setXtSequenceNumber(decided.instance().sequence().value());
    switch (decided.decision()) {
      case Decision.Commit(var votes) -> {
        out.setDecision(true);
        votes.forEach((chain, vote) ->
            out.addVotesBuilder()
                .setChainId(write(chain))
                .setVoteNumber(vote.number().value())
                .setCandidate(toWire(vote.ballot().candidate()))
                .addAllMailboxDigests(toWire(vote.ballot().digests()))
                .addAllMailbox(LedgerCodec.toWire(vote.ballot().roots()))
                .setBundleHash(write(vote.ballot().bundle()))
                .setPlanHash(writePlan(vote.ballot().plan()))
                .setSignature(write(vote.ballot().signature())));
      }
      case Decision.Abort(var reason, var blamed) ->
          out.addAllBlamedXtIds(Scalars.writeXts(blamed)).setReason(ReasonCodec.toWire(reason));
    }
    return out.build();
  }

  static Decided fromWire(RollupV1.Decided in) {
    return new Decided(
        instance(in.getSlot(), in.getXtSequenceNumber()),
        Scalars.bundleIds(in.getXtId().getHash(), in.getMoreXtIdsList()),
        decision(in));
  }

  private static Decision decision(RollupV1.Decided in) {
    if (!in.getDecision()) {
      require(in.getVotesCount() == 0, "votes", "are set on an abort decision");
      return new Decision.Abort(
          ReasonCodec.fromWire(in.hasReason(), in.getReason()),
          Scalars.xtIds(in.getBlamedXtIdsList(), "blamed_xt_ids"));
    }
    require(!in.hasReason(), "reason", "is set on a commit decision");
    return new Decision.Commit(
        Scalars.map(
            in.getVotesList(),
            Scalars.MAX_CHAINS,
            "votes",
            vote -> chainId(vote.getChainId(), "chain_id"),
            vote ->
                new Decision.CountedVote(
                    voteNumber(vote.getVoteNumber()),
                    new Ballot.Commit(
                        candidate(vote.hasCandidate(), vote.getCandidate()),
                        digests(vote.getMailboxDigestsList()),
                        LedgerCodec.roots(vote.getMailboxList()),
                        hash(vote.getBundleHash(), "bundle_hash"),
                        plan(vote.getPlanHash()),
                        signature(vote.getSignature())))));
  }
}
