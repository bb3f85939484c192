package network.superblock.superblock.domain;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.message.SettlementEvent.VoidXts;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.Ledger;

/**
 * A void superblock whose xTs must settle again. The bundles of all void superblocks form one
 * sequence, in the order in which the log has voided them. See docs/spec/publisher.md, P11.
 *
 * @param end the position after this superblock's last bundle in that sequence
 */
public record VoidSuperblock(long end, SortedMap<InstanceId, CommittedBundle> xts) {

  /**
   * Returns true if the leader can take another batch. Its ledger must stay small while a rollup is
   * left out, so it may hold two batches of earlier slots at most.
   */
  public static boolean fitsAnotherBatch(Ledger ledger, int maxXts) {
    var earlier =
        ledger.unsettled().headMap(new InstanceId(ledger.closed().next(), new SequenceNumber(0)));
    return CommittedBundle.idsOf(earlier).size() <= 2 * maxXts;
  }

  /**
   * Returns the bundles from position {@code from} on that have at most {@code maxXts} xTs, but at
   * least one bundle. Returns empty if none is left.
   *
   * @param superblocks the void superblocks that end after {@code from}, in order
   */
  public static Optional<VoidXts> batch(long from, List<VoidSuperblock> superblocks, int maxXts) {
    var batch = new TreeMap<InstanceId, CommittedBundle>();
    var next = from;
    var count = 0;
    for (var superblock : superblocks) {
      var bundles = List.copyOf(superblock.xts().entrySet());
      for (; next < superblock.end(); next++) {
        var bundle = bundles.get(bundles.size() - (int) (superblock.end() - next));
        count += bundle.getValue().ids().size();
        if (count > maxXts && next > from) {
          return Optional.of(new VoidXts(from, next, batch));
        }
        batch.put(bundle.getKey(), bundle.getValue());
      }
    }
    return next == from ? Optional.empty() : Optional.of(new VoidXts(from, next, batch));
  }
}
