package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.bytes;
import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.instance;
import static network.superblock.messages.codec.Scalars.requireAtMost;
import static network.superblock.messages.codec.Scalars.write;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.signature.Signature;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.Slot;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.block.BlockEvidence;
import network.superblock.protocol.message.block.BlockEvidence.StorageProof;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.block.PairChanges;

/** Converts blocks, their receipts and proofs, and verdicts to and from protobuf. */
final class BlockCodec {

  private static final int MAX_RECEIPTS = 1 << 16;
  // Limits the hashes in a Merkle proof of a block's first receipts. The proof follows two paths
  // through the trie, each with up to 8 levels of 15 siblings.
  private static final int MAX_LATER_RECEIPTS = 256;
  // A generous limit on a block's EIP-7685 request types, of which Ethereum has three so far.
  private static final int MAX_REQUESTS = 256;
  // The most storage proofs that a block needs: the mailbox's inbox and outbox root for each other
  // rollup, and its count of xTs.
  private static final int MAX_STORAGE_PROOFS = 2 * Scalars.MAX_CHAINS + 1;
  // The maximum path length in a Merkle Patricia trie with 32-byte keys.
  private static final int MAX_PROOF_NODES = 65;

  private BlockCodec() {}

  static RollupV1.L2BlockRequest toWire(BlockRequest request) {
    return RollupV1.L2BlockRequest.newBuilder()
        .setChainId(write(request.chain()))
        .setBlockNumber(request.block().number().value())
        .setBlockHash(write(request.block().hash()))
        .build();
  }

  static BlockRequest fromWire(RollupV1.L2BlockRequest in) {
    return new BlockRequest(
        chainId(in.getChainId(), "chain_id"),
        new BlockRef(new BlockNumber(in.getBlockNumber()), hash(in.getBlockHash(), "block_hash")));
  }

  static RollupV1.L2Block toWire(CandidateBlock candidate) {
    return toWire(candidate.block()).toBuilder()
        .setCandidateOf(write(candidate.instance()))
        .setVoteNumber(candidate.vote().value())
        .build();
  }

  static RollupV1.L2Block toWire(L2Block block) {
    var out =
        RollupV1.L2Block.newBuilder()
            .setSlot(block.slot().value())
            .setChainId(write(block.chain()))
            .setBlockNumber(block.number().value())
            .setBlockHash(write(block.hash()))
            .setParentBlockHash(write(block.parentHash()))
            .addAllIncludedXts(Scalars.writeXts(block.includedXts()))
            .setBlock(write(block.block()))
            .addAllRequests(write(block.requests()))
            .addAllBrokenXts(RewindCodec.writeBroken(block.broken()));
    if (!block.evidence().equals(BlockEvidence.NONE)) {
      out.setEvidence(toWire(block.evidence()));
    }
    if (!block.head().equals(HeadSignature.NONE)) {
      out.setHead(toWire(block.head()));
    }
    return out.build();
  }

  static RollupV1.HeadSignature toWire(HeadSignature head) {
    return RollupV1.HeadSignature.newBuilder()
        .setRewinds(head.rewinds())
        .setMailboxRoots(write(head.mailboxRoots()))
        .setSignature(write(head.signature()))
        .build();
  }

  static HeadSignature fromWire(boolean present, RollupV1.HeadSignature in) {
    if (!present) {
      return HeadSignature.NONE;
    }
    var size = in.getSignature().size();
    Scalars.require(size == 0 || size == Signature.SIZE, "signature", "does not have 64 bytes");
    return new HeadSignature(
        in.getRewinds(), hash(in.getMailboxRoots(), "mailbox_roots"), bytes(in.getSignature()));
  }

  /** Decodes a block, or a candidate block if {@code candidate_of} is set. */
  static ProtocolMessage fromWire(RollupV1.L2Block in) {
    return in.hasCandidateOf()
        ? new CandidateBlock(
            instance(in.getCandidateOf()), Scalars.voteNumber(in.getVoteNumber()), block(in))
        : block(in);
  }

  private static L2Block block(RollupV1.L2Block in) {
    return new L2Block(
        // A block's slot may be 0, because a rollup can be older than the network's slot 1.
        new Slot(in.getSlot()),
        chainId(in.getChainId(), "chain_id"),
        new BlockNumber(in.getBlockNumber()),
        hash(in.getBlockHash(), "block_hash"),
        hash(in.getParentBlockHash(), "parent_block_hash"),
        Scalars.xtIds(in.getIncludedXtsList(), "included_xts"),
        bytes(in.getBlock()),
        bytes(in.getRequestsList(), MAX_REQUESTS, "requests"),
        fromWire(in.getEvidence()),
        RewindCodec.broken(in.getBrokenXtsList()),
        fromWire(in.hasHead(), in.getHead()));
  }

  private static RollupV1.BlockEvidence toWire(BlockEvidence evidence) {
    var out =
        RollupV1.BlockEvidence.newBuilder()
            .addAllReceipts(write(evidence.receipts()))
            .addAllLaterReceipts(evidence.laterReceipts().stream().map(Scalars::write).toList())
            .addAllMailboxAccount(write(evidence.mailboxAccount()));
    for (var proof : evidence.mailboxSlots()) {
      out.addMailboxSlots(
          RollupV1.StorageProof.newBuilder()
              .setSlot(write(proof.slot()))
              .setValue(write(proof.value()))
              .addAllNodes(write(proof.nodes())));
    }
    return out.build();
  }

  private static BlockEvidence fromWire(RollupV1.BlockEvidence in) {
    requireAtMost(MAX_STORAGE_PROOFS, in.getMailboxSlotsList(), "mailbox_slots");
    requireAtMost(MAX_LATER_RECEIPTS, in.getLaterReceiptsList(), "later_receipts");
    return new BlockEvidence(
        bytes(in.getReceiptsList(), MAX_RECEIPTS, "receipts"),
        in.getLaterReceiptsList().stream().map(each -> hash(each, "later_receipts")).toList(),
        bytes(in.getMailboxAccountList(), MAX_PROOF_NODES, "mailbox_account"),
        in.getMailboxSlotsList().stream().map(BlockCodec::fromWire).toList());
  }

  private static StorageProof fromWire(RollupV1.StorageProof in) {
    return new StorageProof(
        hash(in.getSlot(), "slot"),
        hash(in.getValue(), "value"),
        bytes(in.getNodesList(), MAX_PROOF_NODES, "nodes"));
  }

  static RollupV1.BlockVerdict toWire(BlockVerdict verdict) {
    var out = RollupV1.BlockVerdict.newBuilder().setChainId(write(verdict.chain()));
    switch (verdict) {
      case BlockVerdict.Accepted accepted ->
          out.getAcceptedBuilder()
              .setHead(LedgerCodec.toWire(accepted.chain(), accepted.head()))
              .setParentHash(write(accepted.parentHash()))
              .addAllXts(accepted.xts().stream().map(Scalars::write).toList())
              .setRewinds(accepted.rewinds())
              .addAllResults(ResultCodec.toWire(accepted.results()))
              .addAllResetChainIds(Scalars.writeChains(accepted.pairs().reset()))
              .addAllDisturbedChainIds(Scalars.writeChains(accepted.pairs().disturbed()))
              .setCheckedBy(toWire(accepted.checkedBy()));
      case BlockVerdict.CandidateAccepted accepted ->
          out.getCandidateAcceptedBuilder()
              .setInstance(write(accepted.instance()))
              .setVoteNumber(accepted.vote().value())
              .addAllResults(ResultCodec.toWire(accepted.results()))
              .setBlockHash(write(accepted.hash()))
              .addAllMailboxDigests(InstanceCodec.toWire(accepted.digests()))
              .setCheckedBy(toWire(accepted.checkedBy()));
      case BlockVerdict.Rewound rewound -> out.setRewound(RewindCodec.toWire(rewound));
      case BlockVerdict.Broken broken -> out.setBroken(RewindCodec.toWire(broken));
      case BlockVerdict.Finalized(_, var block) ->
          out.getFinalizedBuilder()
              .setBlockNumber(block.number().value())
              .setBlockHash(write(block.hash()));
      case BlockVerdict.Rejected rejected ->
          out.getRejectedBuilder()
              .setBlockNumber(rejected.block().number().value())
              .setBlockHash(write(rejected.block().hash()))
              .setReason(UntrustedText.clean(rejected.reason()))
              .setDetail(UntrustedText.clean(rejected.detail()));
    }
    return out.build();
  }

  static BlockVerdict fromWire(RollupV1.BlockVerdict in) {
    var chain = chainId(in.getChainId(), "chain_id");
    return switch (in.getVerdictCase()) {
      case ACCEPTED -> {
        var accepted = in.getAccepted();
        Scalars.requireAtMost(Scalars.MAX_XTS, accepted.getXtsList(), "xts");
        yield new BlockVerdict.Accepted(
            chain,
            LedgerCodec.fromWire(accepted.getHead()),
            hash(accepted.getParentHash(), "parent_hash"),
            accepted.getXtsList().stream().map(Scalars::instance).toList(),
            fromWire(accepted.getCheckedBy()),
            accepted.getRewinds(),
            new PairChanges(
                Scalars.chainIds(accepted.getResetChainIdsList(), "reset_chain_ids"),
                Scalars.chainIds(accepted.getDisturbedChainIdsList(), "disturbed_chain_ids")),
            ResultCodec.fromWire(accepted.getResultsList()));
      }
      case CANDIDATE_ACCEPTED -> {
        var accepted = in.getCandidateAccepted();
        yield new BlockVerdict.CandidateAccepted(
            chain,
            instance(accepted.getInstance()),
            Scalars.voteNumber(accepted.getVoteNumber()),
            hash(accepted.getBlockHash(), "block_hash"),
            InstanceCodec.digests(accepted.getMailboxDigestsList()),
            fromWire(accepted.getCheckedBy()),
            ResultCodec.fromWire(accepted.getResultsList()));
      }
      case REJECTED -> {
        var rejected = in.getRejected();
        yield new BlockVerdict.Rejected(
            chain,
            new BlockRef(
                new BlockNumber(rejected.getBlockNumber()),
                hash(rejected.getBlockHash(), "block_hash")),
            Scalars.text(rejected.getReasonBytes(), "reason"),
            Scalars.text(rejected.getDetailBytes(), "detail"));
      }
      case REWOUND -> RewindCodec.fromWire(chain, in.getRewound());
      case BROKEN -> RewindCodec.fromWire(chain, in.getBroken());
      case FINALIZED ->
          new BlockVerdict.Finalized(
              chain,
              RewindCodec.block(
                  in.getFinalized().getBlockNumber(), in.getFinalized().getBlockHash()));
      case VERDICT_NOT_SET -> throw new IllegalArgumentException("verdict is of no known kind");
    };
  }

  private static RollupV1.BlockVerdict.CheckedBy toWire(CheckedBy checkedBy) {
    return switch (checkedBy) {
      case EVIDENCE -> RollupV1.BlockVerdict.CheckedBy.EVIDENCE;
      case VERIFYING_CLIENT -> RollupV1.BlockVerdict.CheckedBy.VERIFYING_CLIENT;
    };
  }

  private static CheckedBy fromWire(RollupV1.BlockVerdict.CheckedBy checkedBy) {
    return switch (checkedBy) {
      case EVIDENCE -> CheckedBy.EVIDENCE;
      case VERIFYING_CLIENT -> CheckedBy.VERIFYING_CLIENT;
      case CHECKED_BY_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("checked_by is missing or unknown");
    };
  }
}
