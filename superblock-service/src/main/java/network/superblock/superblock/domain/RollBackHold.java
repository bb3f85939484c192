package network.superblock.superblock.domain;

/** Whether publishing is paused for a pending settlement rollback. */
public sealed interface RollBackHold {

  record Open() implements RollBackHold {}

  /** A rollback was seen on L1 and is not final yet. */
  record Held(long ordinal) implements RollBackHold {}
}
