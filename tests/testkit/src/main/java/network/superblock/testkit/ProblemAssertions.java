package network.superblock.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.api.Problem;
import network.superblock.client.ApiException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Asserts that API error responses are complete and leak no internal details. */
public final class ProblemAssertions {

  private ProblemAssertions() {}

  /**
   * Asserts that a client call fails with the given status and problem type. Returns the problem.
   */
  public static Problem assertRefused(ThrowingCallable call, int status, String name) {
    var refusal = catchThrowableOfType(ApiException.Refused.class, call);
    assertThat(refusal).as("the refusal %s", name).isNotNull();
    check(refusal.problem(), refusal.problem().toString(), status, name);
    return refusal.problem();
  }

  /** Asserts that a response has the status, content type and body of the given problem type. */
  public static void assertProblem(RawHttp.Response response, int status, String name) {
    assertThat(response.status()).as("%s", response).isEqualTo(status);
    assertThat(response.header("Content-Type")).contains("application/problem+json");
    check(response.as(Problem.class), response.text(), status, name);
  }

  /** Asserts a 503 "unavailable" problem response without a stack trace. */
  public static void assertUnavailable(RawHttp.Response response) {
    assertProblem(response, 503, "unavailable");
  }

  /** Returns an API call's result; empty if it fails with the error {@code not-found}. */
  public static <T> Optional<T> ifFound(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (ApiException.Refused refusal) {
      if (refusal.is("not-found")) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  /** Returns whether a call failed because a dependency of the service is unavailable. */
  public static boolean isUnavailable(Throwable failure) {
    return failure instanceof ApiException.Refused refusal && refusal.is("unavailable");
  }

  private static void check(Problem problem, String text, int status, String name) {
    assertThat(problem.type()).as("%s", text).isEqualTo("urn:superblock:problem:" + name);
    assertThat(problem.status()).isEqualTo(status);
    assertThat(problem.title()).isNotBlank();
    assertThat(problem.detail()).isNotBlank();
    assertThat(text).doesNotContain("java.", "network.superblock", "Exception", "\\tat ");
  }
}
