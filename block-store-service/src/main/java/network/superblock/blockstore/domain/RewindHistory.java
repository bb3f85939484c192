package network.superblock.blockstore.domain;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.Rewinds;

/**
 * The stored data that the validator needs for a rewind. Loaded on demand because of its size.
 *
 * @param isRepeated whether the last block that the sequencer reports as abandoned was already
 *     dropped and not accepted again
 * @param base the accepted block at {@link Query#base()}, whose mailbox is ignored; empty if the
 *     blocks above it are no longer stored
 * @param placements the undo data of the blocks above the base, oldest first
 * @param isComplete false if the undo data of later blocks was omitted because of size limits
 */
public record RewindHistory(
    boolean isRepeated, Optional<ChainHead> base, List<Placement> placements, boolean isComplete) {

  public RewindHistory {
    placements = List.copyOf(placements);
  }

  /**
   * Specifies the history to load for a rewind.
   *
   * @param base the highest block that survives the rewind
   * @param maxXts loading stops once this many xTs are exceeded; the first block is always loaded
   */
  public record Query(BlockNumber base, int maxXts) {
    /**
     * Determines which stored blocks to load for a reported reorg: those above the common ancestor,
     * or above the finalized block if that is higher.
     */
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
