package network.superblock.protocol.superblock;

import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;

/**
 * A superblock's header, which L1 stores. See docs/spec/settlement.md, "Superblocks".
 *
 * @param blocksRoot the Merkle root of its blocks; see {@link BlocksTree}
 * @param xtsHash the Keccak-256 of its xT ids, concatenated in sequence order
 */
public record SuperblockHeader(
    SuperblockNumber number, Slot slot, Hash32 parentHash, Hash32 blocksRoot, Hash32 xtsHash) {

  public Hash32 hash() {
    return Hash32.of(
        new Keccak256()
            .update(AbiWord.of(number.value()).bytes())
            .update(AbiWord.of(slot.value()).bytes())
            .update(parentHash.bytes())
            .update(blocksRoot.bytes())
            .update(xtsHash.bytes())
            .digest());
  }
}
