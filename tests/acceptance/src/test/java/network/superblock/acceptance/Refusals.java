package network.superblock.acceptance;

import java.util.Optional;
import java.util.function.IntPredicate;
import network.superblock.api.Problem;
import network.superblock.client.ApiException;

/** Turns the client's refusals into values, for calls that may or may not be refused. */
public final class Refusals {

  private Refusals() {}

  /** Makes a call, and returns the problem that refuses it. It is empty if the call succeeds. */
  public static Optional<Problem> of(Runnable call) {
    try {
      call.run();
      return Optional.empty();
    } catch (ApiException.Refused e) {
      return Optional.of(e.problem());
    }
  }

  /** Repeats a call until it is refused with a wanted HTTP status. */
  public static Problem await(IntPredicate wanted, Runnable call) {
    return Await.within(TestDevnet.LIMIT)
        .until(() -> of(call), it -> it.isPresent() && wanted.test(it.get().status()))
        .orElseThrow();
  }
}
