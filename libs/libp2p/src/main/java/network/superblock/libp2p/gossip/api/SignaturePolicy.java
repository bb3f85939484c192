package network.superblock.libp2p.gossip.api;

/** Returns whether messages are signed. All peers of a network must agree. */
public enum SignaturePolicy {
  /** Author, sequence number and signature are required and checked. */
  STRICT_SIGN,
  /** Author, sequence number and signature must be absent. */
  STRICT_NO_SIGN
}
