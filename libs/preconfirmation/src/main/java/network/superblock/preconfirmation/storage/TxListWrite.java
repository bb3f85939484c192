package network.superblock.preconfirmation.storage;

/** The result of storing a transaction list. */
public enum TxListWrite {
  STORED,
  ALREADY_STORED,
  STORAGE_FULL
}
