package network.superblock.xtqueue.fold;

import network.superblock.protocol.BlockNumber;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.BlockRef;

/** An accepted block of a rollup holds the xT of an instance. */
public record Inclusion(
    Slot slot, SequenceNumber sequence, ChainId chain, BlockNumber number, Hash32 hash) {

  public InstanceId instance() {
    return new InstanceId(slot, sequence);
  }

  public BlockRef block() {
    return new BlockRef(number, hash);
  }
}
