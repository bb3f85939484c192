package network.superblock.slot.domain;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.settlement.L1BlockRef;

/**
 * The rollups that take part in a slot.
 *
 * @param at the finalized L1 block at which the registry was read
 * @param anchors each rollup's registered starting block
 */
public record ActiveRollups(L1BlockRef at, SortedMap<ChainId, BlockRef> anchors) {

  public ActiveRollups {
    anchors = Collections.unmodifiableSortedMap(new TreeMap<>(anchors));
  }
}
