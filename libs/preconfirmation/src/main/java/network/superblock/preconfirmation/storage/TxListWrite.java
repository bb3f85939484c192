package network.superblock.preconfirmation.storage;

/** The result of storing a transaction list. */
public enum TxListWrite {
  KEPT,
  KEPT_BEFORE,
  NO_ROOM
}
