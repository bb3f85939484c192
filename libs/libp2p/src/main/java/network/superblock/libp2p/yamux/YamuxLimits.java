package network.superblock.libp2p.yamux;

/**
 * The yamux limits of one connection.
 *
 * @param inboundStreams the maximum open inbound streams; further streams are reset
 * @param unacknowledgedStreams the maximum outbound streams that await the peer's ACK
 * @param opensPerSecond the rate limit for new inbound streams; bursts may be five times as large
 * @param queuedBytes the maximum unsent bytes on one stream before it is reset
 */
public record YamuxLimits(
    int inboundStreams, int unacknowledgedStreams, int opensPerSecond, long queuedBytes) {

  public static final YamuxLimits DEFAULT =
      new YamuxLimits(
          /* inboundStreams= */ 256,
          /* unacknowledgedStreams= */ 256,
          /* opensPerSecond= */ 200,
          /* queuedBytes= */ 32L << 20);
}
