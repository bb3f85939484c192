package network.superblock.protocol.scp;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Limits the work that one leg may cause. No limit depends on a clock, so a leg gets the same
 * answer on every machine, and a leg over a limit aborts for good. See docs/policy/budgets.md,
 * "Budgets".
 */
public final class LegBudget {

  /**
   * The sum of a leg's gas limits. It is half as much again as {@link #GAS_USED}, because refunds
   * reach a fifth of the gas (EIP-3529), and nested calls keep some back (EIP-150).
   */
  public static final long GAS_LIMITS = 4_500_000;

  /** The gas that a leg uses. A trial builds and imports it, and must fit between two blocks. */
  public static final long GAS_USED = 3_000_000;

  /** The calls that a leg makes, at any depth. */
  public static final long CALLS = 1_000;

  /** The bytes of those calls' inputs, and of the data that the leg's transactions return. */
  public static final long BYTES = 1 << 20;

  /** The transactions of a leg that need a trace of their own in one trial. */
  public static final int TRACES = 2;

  /** Geth needs about this long for the slowest gas (ecrecover, modexp) on a small machine. */
  private static final Duration SLOWEST_GAS = Duration.ofNanos(50);

  /** The slowest gas that we have seen on any client took op-geth about this long. */
  private static final Duration WORST_GAS = Duration.ofNanos(550);

  private LegBudget() {}

  /** Sums up the gas limits of signed transactions. The sum cannot overflow. */
  public static long gasLimitOf(List<Bytes> transactions) {
    return transactions.stream()
        .mapToLong(raw -> Math.min(TransactionDecoder.gasLimitOf(raw), Integer.MAX_VALUE))
        .sum();
  }

  /** Sums up the gas limits of all legs of an xT. */
  public static long gasLimitOf(XtRequest xt) {
    return xt.transactions().stream().mapToLong(leg -> gasLimitOf(leg.transactions())).sum();
  }

  /** Estimates the longest time that one execution with this much gas may take on geth. */
  public static Duration longestExecution(long gas) {
    return SLOWEST_GAS.multipliedBy(gas);
  }

  /** Says whether the worst code on the worst client could run longer than {@code time}. */
  public static boolean mayOutlast(long gas, Duration time) {
    return WORST_GAS.multipliedBy(gas).compareTo(time) > 0;
  }

  /** Refuses a leg that must not even be executed. */
  public static Optional<VoteRefusal> toGasLimits(long sum) {
    return over(sum, GAS_LIMITS, "its gas limits add up to %s; a leg may have %s");
  }

  /** Refuses a leg that has done too much in one execution. */
  public static Optional<VoteRefusal> toWork(long gasUsed, long calls, long bytes) {
    return over(gasUsed, GAS_USED, "it uses at least %s gas; a leg may use %s")
        .or(() -> over(calls, CALLS, "it makes at least %s calls; a leg may make %s"))
        .or(() -> over(bytes, BYTES, "its calls pass at least %s bytes; a leg may pass %s"));
  }

  /** Refuses a leg that needs its n-th trace. */
  public static Optional<VoteRefusal> toTraces(int count) {
    return over(count, TRACES, "%s of its transactions need a trace; a leg may have %s");
  }

  /** Refuses a leg on which the tracer gave up. */
  public static VoteRefusal untraceable() {
    return new VoteRefusal(
        VoteRefusal.Cause.OVER_BUDGET,
        "it makes more than %s calls, or passes more than %s bytes to them"
            .formatted(CALLS, BYTES));
  }

  private static Optional<VoteRefusal> over(long amount, long limit, String words) {
    return amount > limit
        ? Optional.of(
            new VoteRefusal(VoteRefusal.Cause.OVER_BUDGET, words.formatted(amount, limit)))
        : Optional.empty();
  }
}
