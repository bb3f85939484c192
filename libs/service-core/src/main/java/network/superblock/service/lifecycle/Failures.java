package network.superblock.service.lifecycle;

import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateExpiredException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import network.superblock.protocol.Redaction;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Explains a failure in one line. */
public final class Failures {

  private static final int LONGEST = 300;
  static final List<FailureClassifier> CLASSIFIERS =
      SpringFactoriesLoader.loadFactories(FailureClassifier.class, Failures.class.getClassLoader());

  private static final String TOO_SLOW =
      "it is slower than the settings allow: look at its load and its log";

  private Failures() {}

  /** Describes an exception in one line: its root cause without secrets, and any known remedy. */
  public static String describe(Throwable failure) {
    var causes = causes(failure).toList().reversed();
    var message = causes.getFirst().getMessage();
    var name = causes.getFirst().getClass().getSimpleName();
    var text = message == null || message.isBlank() ? name : name + ": " + message;
    var line = Redaction.ofText(text).replaceAll("\\s+", " ").strip();
    var shown = line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    var remedies = causes.stream().map(Failures::remedy).filter(remedy -> !remedy.isEmpty());
    return remedies.findFirst().map(remedy -> shown + "; " + remedy).orElse(shown);
  }

  /** Lists a failure and its causes, from the outside in. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  /** Returns the outermost exception of this type in a failure's cause chain. */
  public static <T> Optional<T> find(Throwable failure, Class<T> type) {
    return causes(failure).filter(type::isInstance).map(type::cast).findFirst();
  }

  /** Removes the exception that a future puts around a failure. */
  public static Throwable unwrapped(Throwable failure) {
    var cause = failure.getCause();
    var isWrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
    return isWrapper && cause != null ? cause : failure;
  }

  private static String remedy(Throwable failure) {
    var message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case CertificateExpiredException _ ->
          "the certificate has expired: renew it in its Secret and restart what uses it";
      case ConnectException _, UnknownHostException _ ->
          "check that it runs, and its address in the service's settings";
      case java.util.concurrent.TimeoutException _ -> TOO_SLOW;
      case InterruptedIOException _ when message.equals("timeout") -> TOO_SLOW;
      default ->
          CLASSIFIERS.stream()
              .flatMap(known -> known.remedy(failure).stream())
              .findFirst()
              .orElse("");
    };
  }
}
