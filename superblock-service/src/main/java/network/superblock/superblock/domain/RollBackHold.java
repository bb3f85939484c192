package network.superblock.superblock.domain;

/** Says whether a settlement rollback holds publishing up. */
public sealed interface RollBackHold {

  record Open() implements RollBackHold {}

  /** A rollback was seen on L1 and is not final yet. */
  record Held(long ordinal) implements RollBackHold {}
}
