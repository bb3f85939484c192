package network.superblock.libp2p.gossip.api;

/**
 * The choices of a gossip host. All peers of a network must agree on signatures. The network's
 * other parameters are constants of the classes that use them.
 *
 * @param behaviourWeight weighs the square of a peer's broken promises and early grafts (P7)
 * @param reassemblyBytes limits the incomplete frames of all peers together
 * @param outboundBytes limits the queue for one peer
 */
public record GossipConfig(
    SignaturePolicy signatures, double behaviourWeight, long reassemblyBytes, long outboundBytes) {

  public static final int MAX_RPC_BYTES = 10 << 20;

  /** Each peer of a full mesh can send a list of 2 MiB at once. */
  private static final long REASSEMBLY_BYTES = 32L << 20;

  private static final long OUTBOUND_BYTES = 16L << 20;

  /** The profile of the preconfirmation network. */
  public static final GossipConfig DEFAULT =
      new GossipConfig(
          SignaturePolicy.STRICT_SIGN, /* behaviourWeight= */ 0, REASSEMBLY_BYTES, OUTBOUND_BYTES);
}
