package network.superblock.superblock.domain;

import java.util.List;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.superblock.SettlementLog;

/**
 * The state of L1 at one of its blocks; all of it belongs to the chain of {@code latest}.
 *
 * @param latest the newest block
 * @param finalized the newest block that is final; above {@code latest} when L1 went on while it
 *     was asked
 * @param market what a transaction costs now
 * @param head the contract's head at the newest block
 * @param rollBacks the contract's count of rollbacks at the newest block
 * @param nonce the publisher's next one at the newest block
 * @param events of the contract after {@link StoredSettlement#followed}, in order
 */
public record L1View(
    L1BlockRef latest,
    L1BlockRef finalized,
    GasMarket market,
    StoredSettlement.SuperblockRef head,
    long rollBacks,
    Nonce nonce,
    List<L1Event> events) {

  public L1View {
    events = List.copyOf(events);
  }

  /** Says whether the contract's state is ahead of its events, as a lagging node may show it. */
  public boolean lacksEventsAfter(StoredSettlement settlement) {
    var number = settlement.base().number();
    var counted = settlement.rollBacks();
    for (var event : events) {
      switch (event.log()) {
        case SettlementLog.Published log -> number = log.header().number();
        case SettlementLog.RolledBack log -> {
          number = log.lastValid();
          counted = log.ordinal();
        }
        case SettlementLog.PublisherChanged _ -> {}
      }
    }
    return counted < rollBacks || number.compareTo(head.number()) < 0;
  }
}
