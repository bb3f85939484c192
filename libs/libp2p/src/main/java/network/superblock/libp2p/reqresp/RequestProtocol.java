package network.superblock.libp2p.reqresp;

import java.time.Duration;

/**
 * A libp2p request-response protocol with its size, time and rate limits.
 *
 * @param maxRequest the maximum request size in bytes
 * @param timeout the timeout for one request, from opening the stream to the response's last byte
 * @param rate how many responses of the maximum size a peer gets per {@code window}. Smaller ones
 *     count by their bytes, and further ones wait. A peer may have twice this many requests open;
 *     further ones are dropped
 */
public record RequestProtocol(
    String name, int maxRequest, int maxResponse, Duration timeout, int rate, Duration window) {}
