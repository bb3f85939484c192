package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.MAX_CHAINS;
import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.require;
import static network.superblock.messages.codec.Scalars.slot;
import static network.superblock.messages.codec.Scalars.write;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;

/** Converts leadership claims and a slot's start, seal and close records to and from protobuf. */
final class SlotCodec {

  private static final int MAX_PARTITIONS = 4096;

  private SlotCodec() {}

  static RollupV1.LeaderClaim toWire(LeaderClaim claim) {
    return RollupV1.LeaderClaim.newBuilder()
        .setTerm(claim.term().value())
        .setLeader(claim.leader())
        .build();
  }

  static LeaderClaim fromWire(RollupV1.LeaderClaim in) {
    require(in.getTerm() != 0, "term", "is missing");
    require(!in.getLeaderBytes().isEmpty(), "leader", "is missing");
    return new LeaderClaim(new Term(in.getTerm()), Scalars.text(in.getLeaderBytes(), "leader"));
  }

  static RollupV1.SequencerClaim toWire(SequencerClaim claim) {
    return RollupV1.SequencerClaim.newBuilder()
        .setChainId(write(claim.chain()))
        .setTerm(claim.term().value())
        .setProcess(claim.process())
        .build();
  }

  static SequencerClaim fromWire(RollupV1.SequencerClaim in) {
    require(in.getTerm() != 0, "term", "is missing");
    return new SequencerClaim(
        chainId(in.getChainId(), "chain_id"),
        new Term(in.getTerm()),
        Scalars.text(in.getProcessBytes(), "process"));
  }

  static RollupV1.StartSlot toWire(StartSlot start) {
    var opening = start.opening();
    return RollupV1.StartSlot.newBuilder()
        .setSlot(opening.slot().value())
        .setNextSuperblockNumber(opening.ledger().number().next().value())
        .setLastSuperblockHash(write(opening.ledger().hash()))
        .addAllL2BlocksRequest(requests(opening.heads()))
        .setL1Block(LedgerCodec.toWire(opening.l1Block()))
        .addAllInputOffsets(toWire(opening.inputs()))
        .setLedger(LedgerCodec.toWire(opening.ledger()))
        .setProtocolVersion(opening.version())
        .build();
  }

  static StartSlot fromWire(RollupV1.StartSlot in) {
    return new StartSlot(
        new SlotOpening(
            slot(in.getSlot()),
            in.getProtocolVersion(),
            heads(in.getL2BlocksRequestList()),
            LedgerCodec.fromWire(in.hasL1Block(), in.getL1Block()),
            offsets(in.getInputOffsetsList()),
            LedgerCodec.fromWire(in.hasLedger(), in.getLedger())));
  }

  static RollupV1.RollBackAndStartSlot toWire(RollBackAndStartSlot start) {
    var opening = start.opening();
    return RollupV1.RollBackAndStartSlot.newBuilder()
        .addAllL2BlocksRequest(requests(opening.heads()))
        .setCurrentSlot(opening.slot().value())
        .setNextSuperblockNumber(opening.ledger().number().next().value())
        .setLastSuperblockHash(write(opening.ledger().hash()))
        .setL1Block(LedgerCodec.toWire(opening.l1Block()))
        .addAllInputOffsets(toWire(opening.inputs()))
        .setLedger(LedgerCodec.toWire(opening.ledger()))
        .setProtocolVersion(opening.version())
        .setLastVoidSuperblock(start.lastVoid().value())
        .build();
  }

  static RollBackAndStartSlot fromWire(RollupV1.RollBackAndStartSlot in) {
    return new RollBackAndStartSlot(
        new SlotOpening(
            slot(in.getCurrentSlot()),
            in.getProtocolVersion(),
            heads(in.getL2BlocksRequestList()),
            LedgerCodec.fromWire(in.hasL1Block(), in.getL1Block()),
            offsets(in.getInputOffsetsList()),
            LedgerCodec.fromWire(in.hasLedger(), in.getLedger())),
        new SuperblockNumber(in.getLastVoidSuperblock()));
  }

  private static List<RollupV1.L2BlockRequest> requests(SortedMap<ChainId, BlockRef> heads) {
    return heads.entrySet().stream()
        .map(head ->
            RollupV1.L2BlockRequest.newBuilder()
                .setChainId(write(head.getKey()))
                .setBlockNumber(head.getValue().number().next().value())
                .setParentHash(write(head.getValue().hash()))
                .build())
        .toList();
  }

  private static SortedMap<ChainId, BlockRef> heads(List<RollupV1.L2BlockRequest> in) {
    return Scalars.map(
        in,
        MAX_CHAINS,
        "l2_blocks_request",
        request -> chainId(request.getChainId(), "chain_id"),
        request ->
            new BlockRef(
                new BlockNumber(request.getBlockNumber() - 1),
                hash(request.getParentHash(), "parent_hash")));
  }

  private static List<RollupV1.InputOffset> toWire(InputOffsets offsets) {
    return offsets.next().entrySet().stream()
        .map(offset ->
            RollupV1.InputOffset.newBuilder()
                .setPartition(offset.getKey())
                .setNext(offset.getValue())
                .build())
        .toList();
  }

  private static InputOffsets offsets(List<RollupV1.InputOffset> in) {
    var offsets =
        Scalars.map(
            in,
            MAX_PARTITIONS,
            "input_offsets",
            offset -> Scalars.text(offset.getPartitionBytes(), "partition"),
            RollupV1.InputOffset::getNext);
    offsets.forEach((partition, next) -> require(next >= 0, partition, "exceeds 63 bits"));
    return new InputOffsets(new TreeMap<>(offsets));
  }

  static RollupV1.RequestSeal toWire(RequestSeal seal) {
    return RollupV1.RequestSeal.newBuilder()
        .setSlot(seal.slot().value())
        .addAllIncludedXts(Scalars.writeXts(seal.includedXts()))
        .build();
  }

  /**
   * Encodes a pre-commit as a seal of slot 0. A slot-service that does not know pre-commits stops
   * at such a record instead of aborting its instance, and every other consumer ignores it.
   */
  static RollupV1.RequestSeal toWire(SlotRecord.PreCommit record) {
    return RollupV1.RequestSeal.newBuilder().setPreCommit(TerminationCodec.toWire(record)).build();
  }

  static SlotRecord fromWire(RollupV1.RequestSeal in) {
    if (in.hasPreCommit()) {
      return TerminationCodec.fromWire(in.getPreCommit());
    }
    return new RequestSeal(
        slot(in.getSlot()), Scalars.xtIds(in.getIncludedXtsList(), "included_xts"));
  }

  static RollupV1.SlotClosed toWire(SlotClosed closed) {
    var out =
        RollupV1.SlotClosed.newBuilder()
            .setSlot(closed.slot().value())
            .addAllLeftOutChainIds(Scalars.writeChains(closed.leftOut()));
    switch (closed.outcome()) {
      case Outcome.Built built -> {
        var superblock =
            out.getBuiltBuilder()
                .setNumber(built.number().value())
                .setHash(write(built.hash()))
                .setParentHash(write(built.parentHash()));
        built
            .heads()
            .forEach((chain, head) -> superblock.addHeads(LedgerCodec.toWire(chain, head)));
        built.xts().forEach((id, xt) -> superblock.addXts(LedgerCodec.toWire(id, xt)));
        built.suspended().forEach(pair -> superblock.addSuspended(RewindCodec.toWire(pair)));
      }
      case Outcome.NothingToSettle _ -> out.getNothingToSettleBuilder();
    }
    return out.build();
  }

  static SlotClosed fromWire(RollupV1.SlotClosed in) {
    var leftOut = Scalars.chainIds(in.getLeftOutChainIdsList(), "left_out_chain_ids");
    return new SlotClosed(slot(in.getSlot()), outcome(in), leftOut);
  }

  private static Outcome outcome(RollupV1.SlotClosed in) {
    return switch (in.getOutcomeCase()) {
      case BUILT ->
          new Outcome.Built(
              new SuperblockNumber(in.getBuilt().getNumber()),
              hash(in.getBuilt().getHash(), "hash"),
              hash(in.getBuilt().getParentHash(), "parent_hash"),
              LedgerCodec.heads(in.getBuilt().getHeadsList()),
              LedgerCodec.xts(in.getBuilt().getXtsList(), "xts"),
              new TreeSet<>(RewindCodec.suspended(in.getBuilt().getSuspendedList()).keySet()));
      case NOTHING_TO_SETTLE -> new Outcome.NothingToSettle();
      case OUTCOME_NOT_SET -> throw new IllegalArgumentException("outcome is of no known kind");
    };
  }
}
