package network.superblock.relayer.domain;

import java.time.Duration;
import java.time.Instant;
import network.superblock.ethereum.transaction.Wei;

/** Limits what one rollup's unpaid refunds may cost in an hour. Not thread-safe. */
public final class RefundBudget {

  private static final Duration PERIOD = Duration.ofHours(1);

  private final Wei limit;
  private Instant periodEnd = Instant.MIN;
  private Wei spent = Wei.ZERO;

  public RefundBudget(Wei limit) {
    this.limit = limit;
  }

  /** Counts a cost and returns true, unless the rest of the budget is too small for it. */
  public boolean spend(Wei cost, Instant now) {
    if (!now.isBefore(periodEnd)) {
      periodEnd = now.plus(PERIOD);
      spent = Wei.ZERO;
    }
    var fits = spent.plus(cost).compareTo(limit) <= 0;
    if (fits) {
      spent = spent.plus(cost);
    }
    return fits;
  }
}
