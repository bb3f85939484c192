package network.superblock.api;

import java.time.Duration;

/**
 * Limits and timeouts that the services and their clients must agree on.
 *
 * <p>An order passes from a client through the console and the relayer to the queue. Outer timeouts
 * are longer than inner ones, so that the user gets the innermost service's specific error rather
 * than a generic timeout.
 */
public final class ApiLimits {

  /** The timeout of xT simulations that the queue starts itself, not at a user's request. */
  public static final Duration SIMULATION = Duration.ofSeconds(10);

  /**
   * The timeout of an xT simulation that a user requests, as a multiple of {@link #SIMULATION}. It
   * is longer because several such simulations run interleaved.
   */
  public static final int USER_TIME_FACTOR = 2;

  /** The longest that the queue may take to prepare or simulate an xT, including queueing time. */
  private static final Duration PREPARATION = SIMULATION.multipliedBy(USER_TIME_FACTOR);

  /** The margin by which a caller's timeout exceeds that of the service that it calls. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  /** How long the relayer waits for the queue to simulate an order and build its unsigned xT. */
  public static final Duration RELAYER_TIMEOUT = PREPARATION.plus(MARGIN);

  /**
   * The timeout of API requests by the console and by clients. It exceeds the timeout of the
   * relayer, which is the slowest service.
   */
  public static final Duration CALL_TIMEOUT = RELAYER_TIMEOUT.plus(MARGIN);

  /** The queue runs at most this many simulations at a time for one caller. */
  public static final int SIMULATIONS_PER_CALLER = 6;

  /** One call asks for the statuses of at most this many xTs, so that its URL fits in 4 KiB. */
  public static final int STATUSES = 50;

  /**
   * The relayer rejects an order whose deadline is closer than this, because an order that expires
   * during execution would lower its user's reputation.
   */
  public static final Duration MIN_ORDER_LIFETIME = Duration.ofSeconds(15);

  /** The default interval between keep-alive comments on an idle event stream. */
  public static final int KEEP_ALIVE_SECONDS = 10;

  /** How long a submission waits for a status. An event stream may be silent for as long. */
  public static final Duration SUBMISSION_WAIT = Duration.ofSeconds(KEEP_ALIVE_SECONDS);

  /** Clients' idle timeout for event streams. The TypeScript SDK has a copy. */
  public static final Duration STREAM_IDLE_TIMEOUT =
      streamIdleTimeout(Duration.ofSeconds(KEEP_ALIVE_SECONDS));

  private ApiLimits() {}

  /** Returns an event stream's idle timeout, which tolerates one lost and one late keep-alive. */
  public static Duration streamIdleTimeout(Duration keepAlive) {
    return keepAlive.multipliedBy(5).dividedBy(2);
  }
}
