package network.superblock.service.settings;

import network.superblock.protocol.Redaction;
import network.superblock.service.lifecycle.Failures;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Reports a startup failure in one redacted line if its stack trace could show a secret, as when a
 * library quotes a URL that it refuses.
 */
@Order(Ordered.HIGHEST_PRECEDENCE + 1)
final class SecretInFailureAnalyzer implements FailureAnalyzer {

  @Override
  public @Nullable FailureAnalysis analyze(Throwable failure) {
    var mayShowSecret =
        Failures.causes(failure)
            .map(cause -> String.valueOf(cause.getMessage()))
            .anyMatch(message -> !Redaction.ofText(message).equals(message));
    return mayShowSecret
        ? new FailureAnalysis(Failures.describe(failure), "Check the service's settings.", failure)
        : null;
  }
}
