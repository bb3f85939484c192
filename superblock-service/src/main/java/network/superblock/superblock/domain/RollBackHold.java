package network.superblock.superblock.domain;

/** Whether publishing is paused until a rollback of superblocks is final on L1. */
public sealed interface RollBackHold {

  record Open() implements RollBackHold {}

  /** A rollback of superblocks was seen on L1 and is not final yet. */
  record Held(long ordinal) implements RollBackHold {}
}
