package network.superblock.cli.kafka;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** The user and the password in a value of {@code sasl.jaas.config}. */
public record JaasLogin(String user, String password) {

  /** Parses a value as Kafka does. Returns nothing unless it has a user and a password. */
  public static Optional<JaasLogin> parse(String jaasConfig) {
    var login = Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaasConfig));
    try {
      var options =
          JaasContext.loadClientContext(login).configurationEntries().getFirst().getOptions();
      if (options.get("username") instanceof String user
          && options.get("password") instanceof String password
          && !user.isBlank()
          && !password.isBlank()) {
        return Optional.of(new JaasLogin(user, password));
      }
    } catch (IllegalArgumentException | KafkaException | SecurityException _) {
      // Drop the JAAS parser's exception, because its message may contain the password.
    }
    return Optional.empty();
  }

  @Override
  public String toString() {
    return "JaasLogin[" + user + "]";
  }
}
