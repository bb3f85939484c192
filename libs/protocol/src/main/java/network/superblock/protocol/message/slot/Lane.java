package network.superblock.protocol.message.slot;

/**
 * How far the queue trusts an offered xT, from least to most. A bundle holds xTs of one lane, and a
 * lower lane gets a bounded part of a rollup's time. See docs/protocol.md, "Lanes".
 */
public enum Lane {
  /** A signer has no history or a bad one, or the xT has failed before. */
  NEWCOMER,
  /** Each signer has paid for a commit. */
  GOOD,
  /** Each signer has paid for many commits. */
  ESTABLISHED;

  public boolean isBelow(Lane other) {
    return compareTo(other) < 0;
  }
}
