package network.superblock.libp2p.gossip.api;

/**
 * The gossipsub settings of a host. All peers of a network must use the same signature policy.
 * Other parameters are constants in the classes that use them.
 *
 * @param behaviourWeight the weight of the squared count of broken promises and early grafts (P7)
 * @param reassemblyBytes the limit on the total size of all peers' incomplete frames
 * @param outboundBytes the limit on the size of each peer's outbound queue
 */
public record GossipConfig(
    SignaturePolicy signatures, double behaviourWeight, long reassemblyBytes, long outboundBytes) {

  public static final int MAX_RPC_BYTES = 10 << 20;

  /** The buffer for incomplete gossip frames: enough for 2 MiB from every mesh peer at once. */
  private static final long REASSEMBLY_BYTES = 32L << 20;

  private static final long OUTBOUND_BYTES = 16L << 20;

  /** The gossip settings of the preconfirmation network. */
  public static final GossipConfig DEFAULT =
      new GossipConfig(
          SignaturePolicy.STRICT_SIGN, /* behaviourWeight= */ 0, REASSEMBLY_BYTES, OUTBOUND_BYTES);
}
