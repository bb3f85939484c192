package network.superblock.blockstore.domain;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.Rewinds;

/**
 * The stored facts that the judge needs for a rewind. They are too many to keep in memory.
 *
 * @param isRepeated whether the store has dropped the report's last block already, and has not
 *     accepted it again
 * @param base the accepted block at {@link Query#base()}, whose mailbox is ignored; empty if the
 *     store no longer has the blocks above it
 * @param placements those of the blocks above the base, oldest first
 * @param isComplete false if later placements are left out, because they exceed the query's limits
 */
public record RewindHistory(
    boolean isRepeated, Optional<ChainHead> base, List<Placement> placements, boolean isComplete) {

  public RewindHistory {
    placements = List.copyOf(placements);
  }

  /**
   * Tells the store what to look up.
   *
   * @param base the highest block that stays
   * @param maxXts the store adds no placement once it has more xTs than this; it always adds the
   *     first one
   */
  public record Query(BlockNumber base, int maxXts) {
    /** Returns the query for a report. No rewind goes below the finalized block. */
    public static Query of(ChainState state, RewindReport report) {
      var common = report.common().number();
      return state
          .asKnown()
          .map(chain ->
              new Query(
                  common.compareTo(chain.finalized()) < 0 ? chain.finalized() : common,
                  Rewinds.MAX_LOST_XTS
                      - chain.owed().values().stream()
                          .mapToInt(each -> each.bundle().size())
                          .sum()))
          .orElseGet(() -> new Query(common, 0));
    }
  }
}
