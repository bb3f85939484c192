package network.superblock.api;

import java.time.Duration;

/**
 * The limits that the services and their clients must agree on, each derived from the one that it
 * depends on.
 *
 * <p>An order passes from a client through the console and the relayer to the queue. Whoever gives
 * up can only say that the next one is slow. So the outer ones wait longer, and the user gets the
 * answer of the service that knows most.
 */
public final class ApiLimits {

  /** The queue gives a simulation of its own this long. */
  public static final Duration SIMULATION = Duration.ofSeconds(10);

  /** A user's simulation gets this many times as long, because all users' rounds take turns. */
  public static final int USER_TIME_FACTOR = 2;

  /** The queue may take this long to prepare or simulate an xT, with the user's wait in line. */
  private static final Duration PREPARATION = SIMULATION.multipliedBy(USER_TIME_FACTOR);

  /** A service gets this long for its own work, on top of the call that it waits for. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  /** The relayer has the queue prepare an order's xT, and answers "ask again" after this time. */
  public static final Duration RELAYER_TIMEOUT = PREPARATION.plus(MARGIN);

  /** The console and the clients wait this long for a service. The relayer is the slowest. */
  public static final Duration CALL_TIMEOUT = RELAYER_TIMEOUT.plus(MARGIN);

  /** The queue runs at most this many simulations at a time for one caller. */
  public static final int SIMULATIONS_PER_CALLER = 6;

  /** One call asks for the statuses of at most this many xTs, so that its URL fits in 4 KiB. */
  public static final int STATUSES = 50;

  /**
   * The relayer refuses an order with less time left, because one that expires while it runs would
   * cost its user a stake.
   */
  public static final Duration LEAST_ORDER_LIFETIME = Duration.ofSeconds(15);

  /** By default a quiet event stream gets a comment this often. */
  public static final int KEEP_ALIVE_SECONDS = 10;

  /** A client gives up a stream that is silent for this long. {@code sdk} has a copy. */
  public static final Duration STREAM_SILENCE =
      streamSilence(Duration.ofSeconds(KEEP_ALIVE_SECONDS));

  private ApiLimits() {}

  /** Returns how long a live stream may be silent: one comment may be dropped, the next late. */
  public static Duration streamSilence(Duration keepAlive) {
    return keepAlive.multipliedBy(5).dividedBy(2);
  }
}
