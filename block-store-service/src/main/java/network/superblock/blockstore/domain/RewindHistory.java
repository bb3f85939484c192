package network.superblock.blockstore.domain;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.Rewinds;

/**
 * The stored data that the block validator needs to process a rewind, loaded on demand.
 *
 * @param isRepeated true if the reported block was already dropped by an earlier rewind, and has
 *     not been accepted again
 * @param base the rollup's head after the rewind, without mailbox roots; empty if its child block
 *     is not stored
 * @param placements the undo data of the dropped blocks, oldest first
 * @param isComplete false if the undo data of later blocks was omitted because of size limits
 */
public record RewindHistory(
    boolean isRepeated, Optional<ChainHead> base, List<Placement> placements, boolean isComplete) {

  public RewindHistory {
    placements = List.copyOf(placements);
  }

  /**
   * Specifies which undo data to load from the database for a rewind.
   *
   * @param base the highest block that survives the rewind
   * @param maxXts loading stops after the block that brings the total above this many xTs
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
