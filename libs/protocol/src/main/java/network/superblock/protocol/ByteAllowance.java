package network.superblock.protocol;

import java.time.Duration;
import java.time.Instant;

/**
 * A token bucket of bytes that may run into debt: work is allowed while anything is left, and is
 * charged when its size is known. It starts full. Confined to one thread.
 */
public final class ByteAllowance {

  /**
   * The size of an allowance. All numbers are bytes.
   *
   * @param perSecond how fast it fills
   * @param burst how much it holds
   * @param smallestCharge what a smaller piece of work costs, so that their number is bounded too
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
