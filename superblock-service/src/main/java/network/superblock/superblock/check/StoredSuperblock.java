package network.superblock.superblock.check;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.superblock.SuperblockHeader;

/**
 * A stored superblock with its blocks and xTs.
 *
 * @param header the header as published on L1
 * @param hash the hash as published on L1
 * @param closed the Kafka record that closed the superblock's slot; empty once pruned
 * @param blocks each rollup's block in the superblock
 * @param includedXts the superblock's xTs, in sequence order
 */
public record StoredSuperblock(
    SuperblockHeader header,
    Hash32 hash,
    Optional<SlotClosed> closed,
    SortedMap<ChainId, BlockRef> blocks,
    List<XtId> includedXts) {

  public StoredSuperblock {
    blocks = Collections.unmodifiableSortedMap(new TreeMap<>(blocks));
    includedXts = List.copyOf(includedXts);
  }
}
