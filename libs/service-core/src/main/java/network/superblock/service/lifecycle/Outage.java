package network.superblock.service.lifecycle;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.util.concurrent.TimeoutException;

/** Tells temporary failures from permanent ones. */
public final class Outage {

  private Outage() {}

  /** Returns whether a dependency did not respond, so that a retry may succeed. */
  public static boolean is(Throwable failure) {
    return switch (failure) {
      case UnavailableException _, CallNotPermittedException _, TimeoutException _ -> true;
      default ->
          Failures.CLASSIFIERS.stream().anyMatch(known -> known.isOutage(failure))
              || (failure.getCause() != null && is(failure.getCause()));
    };
  }
}
