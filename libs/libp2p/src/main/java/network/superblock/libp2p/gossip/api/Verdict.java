package network.superblock.libp2p.gossip.api;

/** The result of validating a message. Only accepted messages are forwarded. */
public enum Verdict {
  /** Forward the valid message, and reward the peer that delivered it first. */
  ACCEPT,
  /** Drop the message without a penalty. */
  IGNORE,
  /** Drop the invalid message, and penalize every peer that delivered it. */
  REJECT
}
