package network.superblock.clients.execution.engine;

import network.superblock.ethereum.Hash32;

/** The head, safe and finalized blocks of a fork choice update. */
public record ForkchoiceStateV1(
    Hash32 headBlockHash, Hash32 safeBlockHash, Hash32 finalizedBlockHash) {

  /** Creates a fork choice without safe and finalized blocks, so that any reorg stays possible. */
  public static ForkchoiceStateV1 of(Hash32 head) {
    return new ForkchoiceStateV1(head, Hash32.ZERO, Hash32.ZERO);
  }
}
