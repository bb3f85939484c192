package network.superblock.libp2p.gossip.api;

/** The result of validating a message. Only accepted messages are forwarded. */
public enum Verdict {
  /** Valid: forward it, and credit the peer that brought it first. */
  ACCEPT,
  /** Drop the message without a penalty. */
  IGNORE,
  /** Invalid: drop it, and penalise every peer that brought it. */
  REJECT
}
