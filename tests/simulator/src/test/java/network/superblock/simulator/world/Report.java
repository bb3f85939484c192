package network.superblock.simulator.world;

import java.util.Map;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.simulator.kafka.Partition;
import network.superblock.simulator.kafka.Published;
import network.superblock.xtqueue.domain.status.XtStatus;

/**
 * What came of a history.
 *
 * @param events how many things happened
 * @param slots how many were sealed
 * @param superblocks how many were built
 * @param largestBundle the most xTs that one decision committed
 * @param xts where each xT ended
 */
public record Report(
    long events, long slots, long superblocks, int largestBundle, Map<XtId, XtStatus> xts) {

  public Report {
    xts = Map.copyOf(xts);
  }

  static Report of(long events, Partition<Published> log, Map<XtId, XtStatus> xts) {
    long slots = 0;
    var largestBundle = 0;
    long superblocks = 0;
    for (long i = 0; i < log.end(); i++) {
      if (log.at(i).record() instanceof RequestSeal) {
        slots++;
      }
      if (log.at(i).record() instanceof SlotClosed(_, Built _, _)) {
        superblocks++;
      }
      if (log.at(i).record() instanceof SlotRecord.Decided end && end.decision().isCommit()) {
        largestBundle = Math.max(largestBundle, end.xts().size());
      }
    }
    return new Report(events, slots, superblocks, largestBundle, xts);
  }
}
