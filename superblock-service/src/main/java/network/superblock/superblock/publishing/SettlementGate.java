package network.superblock.superblock.publishing;

/** Says whether a settlement rollback holds publishing up. */
public sealed interface SettlementGate {

  record Open() implements SettlementGate {}

  /** A rollback was seen on L1 and is not final yet. */
  record Held(long ordinal) implements SettlementGate {}
}
