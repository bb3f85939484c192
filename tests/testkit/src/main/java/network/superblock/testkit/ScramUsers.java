package network.superblock.testkit;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.kafka.KafkaOptions;

/** Settings for SCRAM authentication against a test Kafka broker on loopback. */
public final class ScramUsers {

  /** The Kafka superuser, which needs no ACLs. */
  public static final String ADMIN = "admin";

  private static final String MECHANISM = "SCRAM-SHA-512";

  private ScramUsers() {}

  /** Returns a Kafka client's {@code sasl.jaas.config}. */
  public static String login(String user, String password) {
    return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\""
            .formatted(user)
        + " password=\"%s\";".formatted(password);
  }

  /** Returns a Kafka client's SASL settings. */
  public static Map<String, String> client(String user, String password) {
    var settings = new LinkedHashMap<String, String>();
    settings.put("security.protocol", "SASL_PLAINTEXT");
    settings.put("sasl.mechanism", MECHANISM);
    settings.put("sasl.jaas.config", login(user, password));
    return settings;
  }

  /** Returns the options of a broker that admits only these users, and checks their ACLs. */
  public static KafkaOptions broker(Map<String, String> passwords) {
    var settings =
        Map.of(
            "listener.security.protocol.map",
            "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
            "sasl.enabled.mechanisms",
            MECHANISM,
            "sasl.mechanism.inter.broker.protocol",
            MECHANISM,
            "listener.name.plaintext.scram-sha-512.sasl.jaas.config",
            login(ADMIN, requireNonNull(passwords.get(ADMIN))),
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            // ANONYMOUS is a superuser because the broker connects to the controller
            // unauthenticated.
            "super.users",
            "User:" + ADMIN + ";User:ANONYMOUS");
    return new KafkaOptions(
        DataDirectory.temporary(), Port.FREE, settings, formatArguments(passwords).toList());
  }

  private static Stream<String> formatArguments(Map<String, String> users) {
    return new TreeMap<>(users)
        .entrySet().stream()
            .flatMap(user ->
                Stream.of(
                    "--add-scram",
                    MECHANISM
                        + "=[name=%s,password=%s]".formatted(user.getKey(), user.getValue())));
  }
}
