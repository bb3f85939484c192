package network.superblock.messages;

import static network.superblock.messages.Scalars.chainId;
import static network.superblock.messages.Scalars.instance;
import static network.superblock.messages.Scalars.require;
import static network.superblock.messages.Scalars.write;

import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.message.IdleReport;

/** Converts the reports by which the leader finds deadlocks. */
final class IdleReportCodec {

  private IdleReportCodec() {}

  static RollupV1.IdleReport toWire(IdleReport report) {
    var out =
        RollupV1.IdleReport.newBuilder()
            .setInstance(write(report.instance()))
            .setChainId(write(report.from()));
    report
        .counts()
        .forEach((peer, counts) ->
            out.addCountsBuilder()
                .setPeerChainId(write(peer))
                .setSent(counts.sent())
                .setReceived(counts.received()));
    if (report.legs() instanceof IdleReport.Waiting(var xts, var refusal)) {
      out.addAllWaitingXtIds(Scalars.writeXts(xts)).setReason(ReasonCodec.toWire(refusal));
    }
    return out.build();
  }

  static IdleReport fromWire(RollupV1.IdleReport in) {
    return new IdleReport(
        instance(in.getInstance()),
        chainId(in.getChainId(), "chain_id"),
        Scalars.map(
            in.getCountsList(),
            Scalars.MAX_CHAINS,
            "counts",
            counts -> chainId(counts.getPeerChainId(), "peer_chain_id"),
            counts -> new IdleReport.Counts(counts.getSent(), counts.getReceived())),
        legs(in));
  }

  private static IdleReport.Legs legs(RollupV1.IdleReport in) {
    if (in.getWaitingXtIdsCount() == 0) {
      require(!in.hasReason(), "reason", "stands on a report in which no leg waits");
      return new IdleReport.Succeeded();
    }
    return new IdleReport.Waiting(
        Scalars.xtIds(in.getWaitingXtIdsList(), "waiting_xt_ids"),
        ReasonCodec.fromWire(in.hasReason(), in.getReason()));
  }
}
