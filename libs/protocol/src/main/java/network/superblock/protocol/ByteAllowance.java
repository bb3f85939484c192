package network.superblock.protocol;

import java.time.Duration;
import java.time.Instant;

/**
 * A token bucket of bytes that may go negative: work is allowed while tokens remain, and is charged
 * once its size is known. Starts full. Confined to one thread.
 */
public final class ByteAllowance {

  /**
   * The token bucket's parameters, in bytes.
   *
   * @param perSecond the refill rate
   * @param burst the capacity
   * @param smallestCharge the minimum cost of an operation, which bounds the number of small ones
   */
  public record Rate(long perSecond, long burst, long smallestCharge) {

    private Duration timeFor(long bytes) {
      return Duration.ofSeconds(bytes).dividedBy(perSecond);
    }
  }

  private final Rate rate;
  private Instant fullAt = Instant.EPOCH;

  public ByteAllowance(Rate rate) {
    this.rate = rate;
  }

  public boolean isUsedUp(Instant now) {
    return !fullAt.isBefore(now.plus(rate.timeFor(rate.burst())));
  }

  public void charge(long bytes, Instant now) {
    var from = fullAt.isAfter(now) ? fullAt : now;
    fullAt = from.plus(rate.timeFor(Math.max(bytes, rate.smallestCharge())));
  }
}
