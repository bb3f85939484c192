package network.superblock.service.kafka;

import java.util.Optional;
import network.superblock.service.lifecycle.FailureClassifier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Says what an operator can do about the exceptions of Kafka's clients. */
final class KafkaFailures implements FailureClassifier {

  private static final String NO_LOGIN =
      "sasl.jaas.config is missing or wrong: is the Kafka Secret there, with that key?";

  @Override
  public Optional<String> remedy(Throwable failure) {
    var message = String.valueOf(failure.getMessage());
    return Optional.ofNullable(
        switch (failure) {
          case SslAuthenticationException _ ->
              "check ca.crt, tls.crt and tls.key in the Kafka Secret, and that they are still valid";
          case SaslAuthenticationException _ ->
              "check the user, the password and the mechanism of sasl.jaas.config in the Kafka Secret";
          case AuthorizationException _ ->
              "the service's Kafka user lacks an ACL: docs/operators/security.md has the table";
          case RecordTooLargeException _ ->
              "raise the topic's max.message.bytes to its size in docs/spec/messages.md";
          case UnknownTopicOrPartitionException _ -> "create the topic with ./superblock topics";
          case ConfigException _ when message.contains("bootstrap") ->
              "check spring.kafka.bootstrap-servers: host:port, separated by commas";
          case TimeoutException _ ->
              "check that the brokers run and spring.kafka.bootstrap-servers can be reached from here";
          case IllegalArgumentException _ when message.contains("KafkaClient") -> NO_LOGIN;
          case KafkaException _ when message.contains("JAAS") -> NO_LOGIN;
          default -> null;
        });
  }
}
