package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.write;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.settlement.ChainPair;

/**
 * Encodes and decodes messages about reorgs, committed xTs that a rollup will never execute, and
 * pairs of rollups between which xTs are suspended.
 */
final class RewindCodec {
  private RewindCodec() {}

  static RollupV1.RewindReport toWire(RewindReport report) {
    return RollupV1.RewindReport.newBuilder()
        .setChainId(write(report.chain()))
        .setCommonNumber(report.common().number().value())
        .setCommonHash(write(report.common().hash()))
        .setDroppedHash(write(report.dropped()))
        .build();
  }

  static RollupV1.FinalityReport toWire(FinalityReport report) {
    return RollupV1.FinalityReport.newBuilder()
        .setChainId(write(report.chain()))
        .setBlockNumber(report.block().number().value())
        .setBlockHash(write(report.block().hash()))
        .build();
  }

  static RollupV1.BlockVerdict.Rewound toWire(BlockVerdict.Rewound verdict) {
    return RollupV1.BlockVerdict.Rewound.newBuilder()
        .setHead(LedgerCodec.toWire(verdict.chain(), verdict.head()))
        .setRewinds(verdict.rewinds())
        .addAllLost(writeLost(verdict.lost()))
        .addAllDisturbedChainIds(Scalars.writeChains(verdict.disturbed()))
        .build();
  }

  static RollupV1.BlockVerdict.Broken toWire(BlockVerdict.Broken verdict) {
    return RollupV1.BlockVerdict.Broken.newBuilder()
        .setInstance(write(verdict.instance()))
        .addAllParticipantChainIds(Scalars.writeChains(verdict.participants()))
        .setBlockHash(write(verdict.hash()))
        .addAllXts(writeBroken(verdict.xts()))
        .setWhole(verdict.isWhole())
        .build();
  }

  static RollupV1.SuspendedPair.Builder toWire(ChainPair pair) {
    return RollupV1.SuspendedPair.newBuilder()
        .setFirstChainId(write(pair.first()))
        .setSecondChainId(write(pair.second()));
  }

  static RewindReport fromWire(RollupV1.RewindReport in) {
    return new RewindReport(
        chainId(in.getChainId(), "chain_id"),
        block(in.getCommonNumber(), in.getCommonHash()),
        hash(in.getDroppedHash(), "dropped_hash"));
  }

  static FinalityReport fromWire(RollupV1.FinalityReport in) {
    return new FinalityReport(
        chainId(in.getChainId(), "chain_id"), block(in.getBlockNumber(), in.getBlockHash()));
  }

  static BlockVerdict.Rewound fromWire(ChainId chain, RollupV1.BlockVerdict.Rewound in) {
    return new BlockVerdict.Rewound(
        chain,
        LedgerCodec.fromWire(in.getHead()),
        in.getRewinds(),
        lost(in.getLostList()),
        Scalars.chainIds(in.getDisturbedChainIdsList(), "disturbed_chain_ids"));
  }

  static BlockVerdict.Broken fromWire(ChainId chain, RollupV1.BlockVerdict.Broken in) {
    return new BlockVerdict.Broken(
        chain,
        Scalars.instance(in.getInstance()),
        Scalars.chainIds(in.getParticipantChainIdsList(), "participant_chain_ids"),
        hash(in.getBlockHash(), "block_hash"),
        broken(in.getXtsList()),
        in.getWhole());
  }

  static BlockRef block(long number, ByteString hash) {
    return new BlockRef(new BlockNumber(number), hash(hash, "block_hash"));
  }

  static List<RollupV1.BrokenXt> writeBroken(List<BrokenXt> xts) {
    return xts.stream()
        .map(each ->
            RollupV1.BrokenXt.newBuilder()
                .setXtId(write(each.xt()))
                .setDetail(UntrustedText.clean(each.detail()))
                .build())
        .toList();
  }

  static List<BrokenXt> broken(List<RollupV1.BrokenXt> in) {
    Scalars.requireAtMost(Scalars.MAX_XTS, in, "broken_xts");
    return in.stream()
        .map(each ->
            new BrokenXt(
                Scalars.xtId(each.getXtId()), Scalars.text(each.getDetailBytes(), "detail")))
        .toList();
  }

  static List<RollupV1.LostBundle> writeLost(SortedMap<InstanceId, LostBundle> lost) {
    return lost.entrySet().stream()
        .map(each ->
            RollupV1.LostBundle.newBuilder()
                .setInstance(write(each.getKey()))
                .setBlockNumber(each.getValue().block().number().value())
                .setBlockHash(write(each.getValue().block().hash()))
                .addAllXtIds(Scalars.writeXts(each.getValue().xts()))
                .build())
        .toList();
  }

  static SortedMap<InstanceId, LostBundle> lost(List<RollupV1.LostBundle> in) {
    return Scalars.map(
        in,
        Scalars.MAX_XTS,
        "lost",
        each -> Scalars.instance(each.getInstance()),
        each ->
            new LostBundle(
                block(each.getBlockNumber(), each.getBlockHash()),
                Scalars.xtIds(each.getXtIdsList(), "xt_ids")));
  }

  static SortedMap<ChainPair, SortedSet<ChainId>> suspended(List<RollupV1.SuspendedPair> in) {
    return Scalars.map(
        in,
        Scalars.MAX_XTS,
        "suspended",
        each ->
            new ChainPair(
                chainId(each.getFirstChainId(), "first_chain_id"),
                chainId(each.getSecondChainId(), "second_chain_id")),
        each -> Scalars.chainIds(each.getResetChainIdsList(), "reset_chain_ids"));
  }
}
