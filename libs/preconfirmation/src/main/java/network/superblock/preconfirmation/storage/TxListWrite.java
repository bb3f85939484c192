package network.superblock.preconfirmation.storage;

/** The result of storing a preconfirmed block's transaction list. */
public enum TxListWrite {
  STORED,
  ALREADY_STORED,
  STORAGE_FULL
}
