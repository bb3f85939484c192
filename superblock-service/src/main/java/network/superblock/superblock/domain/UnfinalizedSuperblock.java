package network.superblock.superblock.domain;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.SuperblockHeader;

/**
 * A checked superblock that is not final on L1.
 *
 * @param header as recomputed from the stored blocks and xTs
 */
public record UnfinalizedSuperblock(
    SuperblockHeader header, Hash32 hash, SuperblockProgress progress) {

  public SuperblockNumber number() {
    return header.number();
  }
}
