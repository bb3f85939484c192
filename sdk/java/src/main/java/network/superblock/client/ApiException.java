package network.superblock.client;

import java.time.Duration;
import network.superblock.api.Problem;
import network.superblock.protocol.UntrustedText;
import org.jspecify.annotations.Nullable;

/** A call of the REST API has failed. The message is safe to show on a terminal. */
public abstract sealed class ApiException extends RuntimeException {

  private ApiException(String message, @Nullable Throwable cause) {
    super(printable(message), cause);
  }

  /** Says whether the fault is not the request's own, so that the same call may soon succeed. */
  public abstract boolean isTemporary();

  /** The server has answered with a status of 300 or more. */
  public static final class Refused extends ApiException {
    private final transient Problem problem;
    private final Duration retryAfter;

    Refused(Problem problem, Duration retryAfter) {
      super("%s (%d): %s".formatted(problem.title(), problem.status(), problem.detail()), null);
      this.problem = problem;
      this.retryAfter = retryAfter;
    }

    /** Returns the problem. Its type is {@code about:blank} if the answer held none. */
    public Problem problem() {
      return problem;
    }

    /** Returns the pause that the header {@code Retry-After} asks for, or zero without one. */
    public Duration retryAfter() {
      return retryAfter;
    }

    /** Says whether the problem has this name, such as {@code not-found}. */
    public boolean is(String name) {
      return problem.name().equals(name);
    }

    @Override
    public boolean isTemporary() {
      // A proxy in front of the network has limits of its own, and names no problem.
      var isProxysLimit =
          problem.type().equals("about:blank")
              && (problem.status() == 408 || problem.status() == 429);
      return problem.status() >= 500 || is("rate-limited") || isProxysLimit;
    }
  }

  /** No whole answer has come in time. The request may still have had its effect. */
  public static final class Unreachable extends ApiException {

    Unreachable(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    @Override
    public boolean isTemporary() {
      return true;
    }
  }

  /** The answer is too large, or is not the record that the API promises. */
  public static final class BadAnswer extends ApiException {

    BadAnswer(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    @Override
    public boolean isTemporary() {
      return false;
    }
  }

  /** Cleans a message that quotes a server. A reason with its advice takes some hundred bytes. */
  static String printable(String message) {
    return UntrustedText.clean(message, 2_000);
  }
}
