package network.superblock.libp2p.reqresp;

import java.time.Duration;

/**
 * A request/response protocol and its limits, which apply before anything is allocated.
 *
 * @param maxRequest in bytes, like {@code maxResponse}
 * @param timeout for one exchange, from opening the stream to the last byte
 * @param rate how many requests of one peer are served in any {@code window}; more are dropped
 */
public record RequestProtocol(
    String name, int maxRequest, int maxResponse, Duration timeout, int rate, Duration window) {}
