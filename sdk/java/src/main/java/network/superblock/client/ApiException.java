package network.superblock.client;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.api.Problem;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;

/** A call of the REST API has failed. The message is safe to show on a terminal. */
public abstract sealed class ApiException extends RuntimeException {

  private transient @Nullable XtId xt;

  private ApiException(String message, @Nullable Throwable cause) {
    super(printable(message), cause);
  }

  /** Returns the ID of the xT that was being submitted or awaited; empty for any other call. */
  public Optional<XtId> xtId() {
    return Optional.ofNullable(xt);
  }

  ApiException about(@Nullable XtId id) {
    this.xt = id;
    return this;
  }

  /** Returns whether the failure is transient, so that a retry may succeed. */
  public abstract boolean isTemporary();

  /** The server responded with a status of 300 or more. */
  public static sealed class Refused extends ApiException {
    private final transient Problem problem;
    private final Duration retryAfter;

    Refused(Problem problem, Duration retryAfter) {
      this(problem, retryAfter, "");
    }

    private Refused(Problem problem, Duration retryAfter, String warning) {
      super(
          "%s%s (%d): %s".formatted(warning, problem.title(), problem.status(), problem.detail()),
          null);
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

    boolean isForLoad() {
      return is("overloaded") || is("rate-limited");
    }

    /** Returns whether this is a reverse proxy's 429 response, which has no problem type. */
    boolean isProxysLimit() {
      return problem.type().equals("about:blank") && problem.status() == 429;
    }

    @Override
    public boolean isTemporary() {
      return problem.status() >= 500
          || problem.status() == 408
          || is("rate-limited")
          || isProxysLimit();
    }
  }

  /**
   * The relayer has refused a signed order. It stays valid, so anybody who has seen it can run it
   * until its deadline. Sign its replacement with the same nonce, so that only one of them can run.
   */
  public static final class OrderRefused extends Refused {
    private final Instant validUntil;

    OrderRefused(Refused refusal, Instant validUntil) {
      super(
          refusal.problem(),
          refusal.retryAfter(),
          "the refused order stays valid, and may still run until %s. ".formatted(validUntil));
      this.validUntil = validUntil;
    }

    public Instant validUntil() {
      return validUntil;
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

    /** It has no cause, because a parser's exception quotes the response verbatim. */
    BadResponse(String message) {
      super(message, null);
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
