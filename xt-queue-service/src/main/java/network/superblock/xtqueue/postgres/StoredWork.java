package network.superblock.xtqueue.postgres;

/**
 * A kind of xT that the leader has to look after. It asks Postgres only for the kinds that may be
 * there, and triggers notify it of new ones.
 */
public enum StoredWork {
  /** An xT takes a place in the queue, and so may expire. */
  WAITING,
  /** An xT may be marked for a slot. */
  CANDIDATE,
  /** A marked xT is withdrawn or replaced. */
  WITHDRAWN,
  /** An xT waits for a check of its nonces. */
  HELD_BACK,
  /** The deadline of an xT that is not marked has passed. */
  EXPIRED
}
