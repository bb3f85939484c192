package network.superblock.protocol.superblock;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;

/**
 * A superblock: the rollups' head blocks and the xTs that settle together at the end of a slot.
 *
 * @param parentHash the previous superblock's hash
 * @param includedXts the ids of the settled xTs, in sequence order
 */
public record Superblock(
    SuperblockNumber number,
    Slot slot,
    Hash32 parentHash,
    SortedMap<ChainId, BlockRef> blocks,
    List<XtId> includedXts) {

  public Superblock {
    blocks = Collections.unmodifiableSortedMap(new TreeMap<>(blocks));
    includedXts = List.copyOf(includedXts);
  }

  public Hash32 blocksRoot() {
    return BlocksTree.of(blocks).root();
  }

  /** Returns the Keccak-256 of the concatenated ids of the superblock's xTs. */
  public Hash32 xtsHash() {
    var hasher = new Keccak256();
    for (var xt : includedXts) {
      hasher.update(xt.hash().bytes());
    }
    return Hash32.of(hasher.digest());
  }

  public SuperblockHeader header() {
    return new SuperblockHeader(number, slot, parentHash, blocksRoot(), xtsHash());
  }

  public Hash32 hash() {
    return header().hash();
  }
}
