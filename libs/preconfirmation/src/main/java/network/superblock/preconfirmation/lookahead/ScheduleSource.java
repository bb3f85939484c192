package network.superblock.preconfirmation.lookahead;

import java.net.URI;
import java.time.Duration;
import network.superblock.protocol.Redaction;

/**
 * The URL of a signer schedule and the timeouts for reading it.
 *
 * @param address the URL that serves the schedule, and streams its updates as server-sent events
 * @param responseTimeout the timeout for a response
 * @param idleTimeout the idle timeout of the event stream
 * @param firstPause the initial retry delay, doubled after each failure
 * @param longestPause the maximum retry delay. It is also the polling interval if the server does
 *     not stream updates
 */
public record ScheduleSource(
    URI address,
    Duration responseTimeout,
    Duration idleTimeout,
    Duration firstPause,
    Duration longestPause) {

  public ScheduleSource {
    if (address.getHost() == null || !address.getScheme().matches("https?")) {
      throw new IllegalArgumentException(
          "a schedule is read from an http(s) address with a host, not from "
              + Redaction.ofUrl(address.toString()));
    }
    // The JDK's HTTP client would silently ignore credentials in the URL.
    if (address.getUserInfo() != null) {
      throw new IllegalArgumentException("the schedule's address must not hold a password");
    }
    if (!responseTimeout.isPositive() || !idleTimeout.isPositive() || firstPause.toMillis() < 1) {
      throw new IllegalArgumentException("times must be positive");
    }
    if (firstPause.compareTo(longestPause) > 0) {
      throw new IllegalArgumentException("the longest pause must not be the shorter one");
    }
  }

  public static ScheduleSource at(URI address) {
    return new ScheduleSource(
        address,
        /* responseTimeout= */ Duration.ofSeconds(10),
        /* idleTimeout= */ Duration.ofMinutes(1),
        /* firstPause= */ Duration.ofSeconds(1),
        /* longestPause= */ Duration.ofSeconds(30));
  }
}
