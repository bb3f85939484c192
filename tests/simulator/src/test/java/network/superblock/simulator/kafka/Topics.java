package network.superblock.simulator.kafka;

import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;

/**
 * Everything that is said in the network.
 *
 * @param votes also their withdrawals and the sequencers' claims
 * @param blocks also candidate blocks, requests for blocks and the sequencers' claims
 * @param verdicts also the blocks that were asked for
 * @param xts offers and cancellations
 */
public record Topics(
    Partition<Published> slot,
    Partition<Term> heartbeats,
    PerChain<Signed> votes,
    PerChain<Signed> blocks,
    PerChain<ProtocolMessage> verdicts,
    Partition<ProtocolMessage> xts,
    Partition<ProtocolMessage> settlement) {

  public static Topics of(Kafka kafka, List<ChainId> chains) {
    return new Topics(
        kafka.partition("slot-0"),
        kafka.partition("heartbeat-0"),
        new PerChain<>(kafka, "vote", chains),
        new PerChain<>(kafka, "block", chains),
        new PerChain<>(kafka, "verdict", chains),
        kafka.partition("xt-0"),
        kafka.partition("superblock-0"));
  }

  /**
   * The last record that opened a slot, where a reader may begin.
   *
   * @param filter which records count from there on
   */
  public record LastOpening(long offset, LeaderFilter filter) {}

  /** The first record of the slot topic if no slot was opened yet. */
  public LastOpening lastOpening() {
    var last = new LastOpening(0, LeaderFilter.atStart());
    var filter = last.filter();
    for (long offset = 0; offset < slot.end(); offset++) {
      var entry = slot.at(offset);
      var reading = filter.read(entry.writer(), entry.record());
      if (reading instanceof LeaderFilter.Reading.Accepted(var _, SlotRecord.Opens _)) {
        last = new LastOpening(offset, filter);
      }
      filter = reading.next();
    }
    return last;
  }
}
