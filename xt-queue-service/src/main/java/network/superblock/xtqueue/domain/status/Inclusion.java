package network.superblock.xtqueue.domain.status;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;

/** Records that an accepted rollup block includes the xTs of a two-phase commit instance. */
public record Inclusion(
    Slot slot, SequenceNumber sequence, ChainId chain, BlockNumber number, Hash32 hash) {

  public InstanceId instance() {
    return new InstanceId(slot, sequence);
  }

  public BlockRef block() {
    return new BlockRef(number, hash);
  }
}
