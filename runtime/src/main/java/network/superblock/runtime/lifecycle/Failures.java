package network.superblock.runtime.lifecycle;

import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertificateExpiredException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Explains a failure in one line. */
public final class Failures {

  private static final int LONGEST = 300;
  private static final String NO_LOGIN =
      "sasl.jaas.config is missing or wrong: is the Kafka Secret there, with that key?";

  private static final String TOO_SLOW =
      "it is slower than the settings allow: look at its load and its log";

  private Failures() {}

  /** Names the innermost cause, and the remedy if one is known. */
  public static String describe(Throwable failure) {
    var causes = causes(failure).toList().reversed();
    var message = causes.getFirst().getMessage();
    var name = causes.getFirst().getClass().getSimpleName();
    var text = message == null || message.isBlank() ? name : name + ": " + message;
    var line = text.replaceAll("\\s+", " ").strip();
    var shown = line.length() <= LONGEST ? line : line.substring(0, LONGEST) + "...";
    var remedies = causes.stream().map(Failures::remedy).filter(remedy -> !remedy.isEmpty());
    return remedies.findFirst().map(remedy -> shown + "; " + remedy).orElse(shown);
  }

  /** Lists a failure and its causes, from the outside in. */
  public static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  /** Finds the first of {@link #causes} that has a type. */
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
      case SslAuthenticationException _ ->
          "check ca.crt, tls.crt and tls.key in the Kafka Secret, and that they are still valid";
      case SaslAuthenticationException _ ->
          "check the user, the password and the mechanism of sasl.jaas.config in the Kafka Secret";
      case AuthorizationException _ ->
          "the service's Kafka user lacks an ACL: docs/operators/security.md has the table";
      case UnknownTopicOrPartitionException _ ->
          "create the topic as helm/superblock/files/topics.yaml says";
      case ConfigException _ when message.contains("bootstrap") ->
          "check spring.kafka.bootstrap-servers: host:port, separated by commas";
      case TimeoutException _ ->
          "check that the brokers run and spring.kafka.bootstrap-servers can be reached from here";
      case ConnectException _, UnknownHostException _ ->
          "check that it runs, and its address in the service's settings";
      case java.util.concurrent.TimeoutException _ -> TOO_SLOW;
      case InterruptedIOException _ when message.equals("timeout") -> TOO_SLOW;
      case CallNotPermittedException _ ->
          "it keeps failing, so calls to it are paused: check that it runs, and its address in"
              + " the service's settings";
      case IllegalArgumentException _ when message.contains("KafkaClient") -> NO_LOGIN;
      case KafkaException _ when message.contains("JAAS") -> NO_LOGIN;
      default -> "";
    };
  }
}
