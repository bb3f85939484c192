package network.superblock.libp2p.reqresp;

import java.time.Duration;

/**
 * A libp2p request-response protocol with its size, time and rate limits.
 *
 * @param maxRequest the maximum request size in bytes
 * @param timeout the timeout for one request, from opening the stream to the response's last byte
 * @param rate the maximum requests per peer in any {@code window}; further ones are dropped
 */
public record RequestProtocol(
    String name, int maxRequest, int maxResponse, Duration timeout, int rate, Duration window) {}
