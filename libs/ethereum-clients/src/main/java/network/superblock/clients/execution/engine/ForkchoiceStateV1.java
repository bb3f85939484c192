package network.superblock.clients.execution.engine;

import network.superblock.ethereum.Hash32;

/** Names the blocks that a client shall take as its head, as safe and as final. */
public record ForkchoiceStateV1(
    Hash32 headBlockHash, Hash32 safeBlockHash, Hash32 finalizedBlockHash) {

  /**
   * Makes a fork choice for this head. It names no safe and no final block, so the client may later
   * go back to any block.
   */
  public static ForkchoiceStateV1 of(Hash32 head) {
    return new ForkchoiceStateV1(head, Hash32.ZERO, Hash32.ZERO);
  }
}
