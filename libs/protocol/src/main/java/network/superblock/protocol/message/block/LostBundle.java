package network.superblock.protocol.message.block;

import java.util.List;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;

/**
 * The xTs of a committed bundle that a reorg removed from a rollup's chain.
 *
 * @param block the dropped block that held them; the block store returns it on request
 */
public record LostBundle(BlockRef block, List<XtId> xts) {
  public LostBundle {
    xts = List.copyOf(xts);
  }
}
