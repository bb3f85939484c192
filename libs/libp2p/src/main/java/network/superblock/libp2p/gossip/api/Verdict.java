package network.superblock.libp2p.gossip.api;

/** The result of validating a gossip message. Only accepted messages are forwarded. */
public enum Verdict {
  /** Forward the valid gossip message, and raise the score of the peer that delivered it first. */
  ACCEPT,
  /** Drop the gossip message without penalizing the peer that sent it. */
  IGNORE,
  /** Drop the invalid gossip message, and penalize every peer that delivered it. */
  REJECT
}
