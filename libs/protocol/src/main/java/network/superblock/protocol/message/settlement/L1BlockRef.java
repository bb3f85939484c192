package network.superblock.protocol.message.settlement;

import network.superblock.ethereum.Hash32;

/** The finalized L1 block at which all services read the registry during a slot. */
public record L1BlockRef(long number, Hash32 hash) {

  public L1BlockRef {
    if (number < 0) {
      throw new IllegalArgumentException("L1 block number must not be negative");
    }
  }
}
