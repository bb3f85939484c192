package network.superblock.ethereum.block;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;

/** An L2 block by height and hash. */
public record BlockRef(BlockNumber number, Hash32 hash) {

  @Override
  public String toString() {
    return number + " (" + hash + ")";
  }
}
