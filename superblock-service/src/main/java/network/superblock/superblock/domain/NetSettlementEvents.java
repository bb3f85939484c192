package network.superblock.superblock.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.SettlementLog;

/**
 * The net effect of the settlement contract's recent events on L1.
 *
 * @param published the superblocks that were published and not rolled back. Events after a rollback
 *     that is not final yet are ignored
 * @param finalRollBacks the newly finalized rollbacks, in order
 */
record NetSettlementEvents(
    SortedMap<SuperblockNumber, PublishedEvent> published,
    List<L1Change.RolledBack> finalRollBacks) {

  record PublishedEvent(SettlementLog.Published log, L1Inclusion where) {}

  /**
   * Computes the net result of the settlement contract's events in an L1 snapshot.
   *
   * @param appliedRollBacks how many rollbacks are already stored; the result omits those
   */
  static NetSettlementEvents of(L1View view, long appliedRollBacks) {
    var published = new TreeMap<SuperblockNumber, PublishedEvent>();
    var rollBacks = new ArrayList<L1Change.RolledBack>();
    for (var event : view.events()) {
      switch (event.log()) {
        case SettlementLog.Published log ->
            published.put(log.header().number(), new PublishedEvent(log, event.where()));
        case SettlementLog.RolledBack log -> {
          var isNew = log.ordinal() > appliedRollBacks;
          if (isNew && !event.isIn(view.finalized().number())) {
            return new NetSettlementEvents(published, rollBacks);
          }
          published.tailMap(log.lastValid().next()).clear();
          if (isNew) {
            rollBacks.add(rolledBack(log, event));
          }
        }
        case SettlementLog.PublisherChanged _ -> {}
      }
    }
    return new NetSettlementEvents(published, rollBacks);
  }

  private static L1Change.RolledBack rolledBack(SettlementLog.RolledBack log, L1Event event) {
    return new L1Change.RolledBack(
        log.ordinal(), log.lastValid(), log.lastValidHash(), event.where().block());
  }
}
