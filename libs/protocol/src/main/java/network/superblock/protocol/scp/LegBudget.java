package network.superblock.protocol.scp;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.TransactionDecoder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * Limits the work that one leg may cause. No limit depends on a clock, so the result is the same on
 * every machine, and a leg over a limit aborts permanently. See docs/policy/budgets.md, "Budgets".
 */
public final class LegBudget {

  /**
   * The maximum sum of a leg's gas limits. It is 1.5 times {@link #GAS_USED}, because a gas limit
   * must also cover refunded gas (EIP-3529) and the gas that nested calls retain (EIP-150).
   */
  public static final long GAS_LIMITS = 4_500_000;

  /** The most gas a leg may use. Building and importing it must fit between two blocks. */
  public static final long GAS_USED = 3_000_000;

  /** The maximum number of calls that a leg may make, at any depth. */
  public static final long CALLS = 1_000;

  /** The maximum total bytes of a leg's call inputs and its transactions' return data. */
  public static final long BYTES = 1 << 20;

  /**
   * The maximum number of a leg's transactions that one simulation traces individually to find
   * failed mailbox reads.
   */
  public static final int TRACES = 2;

  /** Geth's time per gas for the slowest operations (ecrecover, modexp) on a small machine. */
  private static final Duration SLOWEST_GAS = Duration.ofNanos(50);

  /** The slowest execution time per unit of gas observed on any execution client (op-geth). */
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

  /** Returns how much gas any execution client runs in this time, even with the slowest code. */
  public static long gasWithin(Duration time) {
    return time.dividedBy(WORST_GAS);
  }

  /** Returns whether executing {@code gas} could take longer than {@code time} at worst. */
  public static boolean mayOutlast(long gas, Duration time) {
    return gas > gasWithin(time);
  }

  /** Rejects a leg whose total gas limit exceeds the budget, before it is executed. */
  public static Optional<VoteRefusal> checkGasLimits(long sum) {
    return over(sum, GAS_LIMITS, "its gas limits add up to %s; a leg may have %s");
  }

  /** Rejects a leg whose execution exceeded the budget of gas, calls or bytes. */
  public static Optional<VoteRefusal> checkWork(long gasUsed, long calls, long bytes) {
    return over(gasUsed, GAS_USED, "it uses at least %s gas; a leg may use %s")
        .or(() -> over(calls, CALLS, "it makes at least %s calls; a leg may make %s"))
        .or(() -> over(bytes, BYTES, "its calls pass at least %s bytes; a leg may pass %s"));
  }

  /** Rejects a leg if finding its missing messages would require tracing too many transactions. */
  public static Optional<VoteRefusal> checkTraces(int count) {
    return over(count, TRACES, "%s of its transactions need a trace; a leg may have %s");
  }

  /** Returns the reason to vote against a leg with too many calls or too much calldata to trace. */
  public static VoteRefusal untraceable() {
    return new VoteRefusal(
        VoteRefusal.Cause.OVER_BUDGET,
        "it makes more than %s calls, or passes more than %s bytes to them"
            .formatted(CALLS, BYTES));
  }

  private static Optional<VoteRefusal> over(long amount, long limit, String format) {
    return amount > limit
        ? Optional.of(
            new VoteRefusal(VoteRefusal.Cause.OVER_BUDGET, format.formatted(amount, limit)))
        : Optional.empty();
  }
}
