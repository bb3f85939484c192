package network.superblock.libp2p.gossip.api;

/** Whether gossip messages are signed. All peers of a network must use the same policy. */
public enum SignaturePolicy {
  /** A gossip message must have an author, a sequence number and a valid signature. */
  STRICT_SIGN,
  /** A gossip message must have no author, sequence number or signature. */
  STRICT_NO_SIGN
}
