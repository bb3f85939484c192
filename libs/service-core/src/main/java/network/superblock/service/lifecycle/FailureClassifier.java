package network.superblock.service.lifecycle;

import java.util.Optional;

/**
 * Classifies the exceptions of one client library, so that this module need not depend on it. A
 * module lists its classifier in {@code META-INF/spring.factories}. Both methods look at one
 * exception, not at its causes.
 */
public interface FailureClassifier {

  /** Returns whether a dependency did not respond, so that a retry may succeed. */
  default boolean isOutage(Throwable failure) {
    return false;
  }

  /** Says what an operator can do about the failure, if that is known. */
  default Optional<String> remedy(Throwable failure) {
    return Optional.empty();
  }
}
