package network.superblock.preconfirmation.lookahead;

import java.net.URI;
import java.time.Duration;

/**
 * The address of a schedule and the timeouts for reading it.
 *
 * @param address answers GET with the schedule, and with its events where these are asked for
 * @param answer how long an answer may take
 * @param silence how long a stream may be silent
 * @param firstPause before the source is asked again, doubled with each failure
 * @param longestPause the limit of that pause; a source without events is read again after it
 */
public record ScheduleSource(
    URI address, Duration answer, Duration silence, Duration firstPause, Duration longestPause) {

  public ScheduleSource {
    if (address.getHost() == null || !address.getScheme().matches("https?")) {
      throw new IllegalArgumentException(
          "a schedule is read from an http(s) address such as https://host/schedule, not from "
              + address);
    }
    // Addresses are logged.
    if (address.getUserInfo() != null) {
      throw new IllegalArgumentException("the schedule's address must not hold a password");
    }
    if (!answer.isPositive() || !silence.isPositive() || firstPause.toMillis() < 1) {
      throw new IllegalArgumentException("times must be positive");
    }
    if (firstPause.compareTo(longestPause) > 0) {
      throw new IllegalArgumentException("the longest pause must not be the shorter one");
    }
  }

  public static ScheduleSource at(URI address) {
    return new ScheduleSource(
        address,
        /* answer= */ Duration.ofSeconds(10),
        /* silence= */ Duration.ofMinutes(1),
        /* firstPause= */ Duration.ofSeconds(1),
        /* longestPause= */ Duration.ofSeconds(30));
  }
}
