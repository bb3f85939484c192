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

  /** Returns whether the failure is transient, so that a retry may succeed. */
  public abstract boolean isTemporary();

  /** The server responded with a status of 300 or more. */
  public static final class Refused extends ApiException {
    private final transient Problem problem;
    private final Duration retryAfter;

    Refused(Problem problem, Duration retryAfter) {
      super("%s (%d): %s".formatted(problem.title(), problem.status(), problem.detail()), null);
      this.problem = problem;
      this.retryAfter = retryAfter;
    }

    /** Returns the RFC 9457 problem. Its type is {@code about:blank} if the response had none. */
    public Problem problem() {
      return problem;
    }

    /** Returns the pause that the header {@code Retry-After} asks for, or zero without one. */
    public Duration retryAfter() {
      return retryAfter;
    }

    /** Returns whether the API error is of this problem type, such as {@code not-found}. */
    public boolean is(String name) {
      return problem.name().equals(name);
    }

    @Override
    public boolean isTemporary() {
      // A reverse proxy's 408 or 429 response has no RFC 9457 problem type, but is retryable too.
      var isProxysLimit =
          problem.type().equals("about:blank")
              && (problem.status() == 408 || problem.status() == 429);
      return problem.status() >= 500 || is("rate-limited") || isProxysLimit;
    }
  }

  /** No complete response arrived in time. The request may still have taken effect. */
  public static final class Unreachable extends ApiException {

    Unreachable(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    @Override
    public boolean isTemporary() {
      return true;
    }
  }

  /** The response is too large, or does not match the API's schema. */
  public static final class BadResponse extends ApiException {

    BadResponse(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    @Override
    public boolean isTemporary() {
      return false;
    }
  }

  /** Sanitizes and truncates an error message that contains untrusted text from a server. */
  static String printable(String message) {
    return UntrustedText.clean(message, 2_000);
  }
}
