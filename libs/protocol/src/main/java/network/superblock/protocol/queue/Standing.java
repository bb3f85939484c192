package network.superblock.protocol.queue;

import network.superblock.protocol.message.slot.Lane;

/**
 * How the queue treats a signer, from worst to best. An xT has the worst standing of its signers.
 * See docs/protocol.md, "Reputation".
 */
public enum Standing {
  /** The queue refuses its xTs. */
  BANNED,
  /** Only a few of its xTs may wait. */
  THROTTLED,
  /** It has no credit, so the queue simulates its xTs. */
  NEW,
  GOOD,
  ESTABLISHED;

  /** Returns the lane of an xT that has not failed before. */
  public Lane lane() {
    return switch (this) {
      case BANNED, THROTTLED, NEW -> Lane.NEWCOMER;
      case GOOD -> Lane.GOOD;
      case ESTABLISHED -> Lane.ESTABLISHED;
    };
  }

  /** Says whether the signer has paid for commits, and has not failed since. */
  public boolean isGood() {
    return lane() != Lane.NEWCOMER;
  }
}
