package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.requireAtMost;
import static network.superblock.messages.codec.Scalars.write;

import java.util.List;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.LegResult.TransactionResult;

/** Converts the xT execution results in a verdict to and from protobuf. */
final class ResultCodec {

  private static final int MAX_TOPICS = 4;

  private ResultCodec() {}

  static List<RollupV1.LegResult> toWire(List<LegResult> legs) {
    return legs.stream()
        .map(leg ->
            RollupV1.LegResult.newBuilder()
                .setInstance(write(leg.instance()))
                .setXtId(write(leg.xt()))
                .addAllTransactions(leg.transactions().stream().map(ResultCodec::toWire).toList())
                .build())
        .toList();
  }

  private static RollupV1.TransactionResult toWire(TransactionResult result) {
    var out =
        RollupV1.TransactionResult.newBuilder()
            .setHash(write(result.hash()))
            .setGasUsed(result.gasUsed())
            .setLogsCut(result.logsCut());
    for (var log : result.logs()) {
      out.addLogsBuilder()
          .setAddress(write(log.contract()))
          .addAllTopics(log.topics().stream().map(Scalars::write).toList())
          .setData(write(log.data()));
    }
    return out.build();
  }

  static List<LegResult> fromWire(List<RollupV1.LegResult> legs) {
    requireAtMost(Scalars.MAX_XTS, legs, "results");
    return legs.stream()
        .map(leg ->
            new LegResult(
                Scalars.instance(leg.getInstance()),
                Scalars.xtId(leg.getXtId()),
                leg.getTransactionsList().stream().map(ResultCodec::fromWire).toList()))
        .toList();
  }

  private static TransactionResult fromWire(RollupV1.TransactionResult in) {
    return new TransactionResult(
        hash(in.getHash(), "hash"),
        in.getGasUsed(),
        in.getLogsList().stream().map(ResultCodec::fromWire).toList(),
        in.getLogsCut());
  }

  private static ContractLog fromWire(RollupV1.ContractLog in) {
    requireAtMost(MAX_TOPICS, in.getTopicsList(), "topics");
    return new ContractLog(
        Scalars.address(in.getAddress(), "address"),
        in.getTopicsList().stream().map(topic -> hash(topic, "topics")).toList(),
        Scalars.bytes(in.getData()));
  }
}
