package network.superblock.cli.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.superblock.cli.command.KeyFiles;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.kafka.Broker;
import network.superblock.cli.kafka.JaasLogin;
import network.superblock.cli.kafka.KafkaOption;
import network.superblock.cli.network.NetworkSettings.Setting;
import network.superblock.contracts.PublisherRole;
import network.superblock.messages.TopicLayout;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;

/** Converts the Kafka admin's client properties into Kubernetes Secret entries and Helm values. */
record KafkaAccess(NetworkFolder folder, NetworkSettings settings) {

  private static final int TIMEOUT_MILLIS = 8_000;
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  /** Imports the Kafka admin's credentials and CA certificates from a client properties file. */
  void adopt(Path file) throws IOException {
    var config = KafkaOption.read(file);
    var protocol = config.getOrDefault("security.protocol", "").strip().toUpperCase(Locale.ROOT);
    var mechanism = config.getOrDefault("sasl.mechanism", "").strip();
    if (!protocol.matches("(SASL_)?(PLAINTEXT|SSL)")) {
      throw new RefusedException(
          file + " needs SASL_SSL, SSL, SASL_PLAINTEXT or PLAINTEXT as security.protocol");
    }
    if (protocol.startsWith("SASL")) {
      var login = config.get("sasl.jaas.config");
      if (login == null || !mechanism.matches("PLAIN|SCRAM-SHA-(256|512)")) {
        throw new RefusedException(
            file
                + " needs sasl.jaas.config, and SCRAM-SHA-512, SCRAM-SHA-256 or PLAIN as sasl.mechanism");
      }
      requireLogin(file, login);
      folder.write(folder.secret("admin.jaas"), login.strip());
    } else if (config.containsKey("sasl.jaas.config")) {
      throw new RefusedException(
          file + " has a sasl.jaas.config, so it needs a security.protocol with SASL");
    }
    var authority = authority(config);
    if (authority.isPresent()) {
      folder.write(folder.secret("kafka-ca.crt"), authority.get());
    }
    settings.set(Setting.KAFKA_CONFIG, file.toAbsolutePath());
    settings.set(Setting.KAFKA_PROTOCOL, protocol);
    settings.set(Setting.KAFKA_MECHANISM, mechanism);
    settings.set(
        Setting.KAFKA_CERTIFICATE,
        config.containsKey("ssl.keystore.location") || config.containsKey("ssl.keystore.key"));
  }

  private static void requireLogin(Path file, String jaasConfig) {
    if (JaasLogin.parse(jaasConfig).isEmpty()) {
      throw new RefusedException(
          file
              + " has no usable login. Write <module> required username=\"...\" password=\"...\";"
              + " with plain spaces and straight quotes");
    }
  }

  /**
   * Extracts the trusted certificates from Kafka client properties, as PEM. The input may be on one
   * line and may include a private key, which the pods must not get.
   */
  private static Optional<String> authority(Map<String, String> config) {
    var pem = config.getOrDefault("ssl.truststore.certificates", "");
    var location = config.get("ssl.truststore.location");
    if (location != null && config.getOrDefault("ssl.truststore.type", "").strip().equals("PEM")) {
      pem = KeyFiles.readText(Path.of(location.strip()));
    }
    return CERTIFICATE
        .matcher(pem)
        .results()
        .map(MatchResult::group)
        .map(certificate -> certificate + "\n")
        .reduce(String::concat);
  }

  int countBrokers() {
    var login = settings.find(Setting.KAFKA_CONFIG).map(file -> KafkaOption.read(Path.of(file)));
    var broker = new Broker(settings.get(Setting.KAFKA), login.orElse(Map.of()));
    var limits =
        Map.<String, Object>of(
            AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS,
            AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, TIMEOUT_MILLIS);
    try (var admin = Admin.create(broker.settings(limits))) {
      return Broker.await(admin.describeCluster().nodes()).size();
    } catch (IOException | KafkaException e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      // Show the error's message only if it comes from Kafka itself. Other messages, such as that
      // of a JAAS parse error, may contain the password.
      var why = cause instanceof KafkaException ? cause.getMessage() : "unusable --kafka-config";
      throw new UnreachableException(
          "cannot count the brokers at %s (%s). Check --kafka and --kafka-config. If only the"
                  .formatted(broker.bootstrapServers(), why)
              + " cluster reaches them, give their number as --kafka-brokers");
    }
  }

  /** Generates the SCRAM passwords, and returns the missing secrets that the operator must add. */
  List<String> createLogins() throws IOException {
    var needed = new ArrayList<String>();
    if (protocol().endsWith("SSL")) {
      needed.add("kafka-ca.crt");
    }
    for (var user : users()) {
      if (isScram() && !user.equals("admin")) {
        folder.writeIfMissing(
            folder.secret(user + ".jaas"),
            "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                .formatted(user, NetworkFolder.randomHex()));
      }
      if (protocol().startsWith("SASL")) {
        needed.add(user + ".jaas");
        var file = folder.secret(user + ".jaas");
        if (Files.exists(file)) {
          requireLogin(file, KeyFiles.readText(file));
        }
      }
      if (usesClientCertificate()) {
        needed.addAll(List.of(user + ".tls.crt", user + ".tls.key"));
      }
    }
    return needed.stream().filter(folder::lacks).toList();
  }

  /** Returns the {@code kafka} section of the Helm values. */
  String values() {
    var yaml = new StringBuilder("kafka:\n");
    yaml.append("  bootstrapServers: \"%s\"\n".formatted(settings.get(Setting.KAFKA)));
    yaml.append("  protocol: %s\n".formatted(protocol()));
    if (protocol().startsWith("SASL")) {
      yaml.append("  saslMechanism: %s\n".formatted(settings.get(Setting.KAFKA_MECHANISM)));
    }
    if (usesClientCertificate()) {
      yaml.append("  clientCertificate: true\n");
    }
    var copies =
        TopicLayout.replicationFactorFor(Integer.parseInt(settings.get(Setting.KAFKA_BROKERS)));
    var users = isScram() ? ", acls: true, users: true" : "";
    return yaml
        + "  topics: { replicationFactor: %d, minInsyncReplicas: %d%s }\n"
            .formatted(copies, TopicLayout.minInsyncReplicasFor(copies), users);
  }

  private List<String> users() {
    var users = new ArrayList<>(List.of("admin"));
    for (var role : PublisherRole.values()) {
      users.add(L1Setup.service(role));
    }
    settings.rollups().forEach(chain -> users.add(new NewRollup(folder, chain).sequencer()));
    return users;
  }

  private String protocol() {
    return settings.find(Setting.KAFKA_PROTOCOL).orElse("PLAINTEXT");
  }

  private boolean isScram() {
    return protocol().startsWith("SASL")
        && settings.get(Setting.KAFKA_MECHANISM).startsWith("SCRAM");
  }

  private boolean usesClientCertificate() {
    return protocol().endsWith("SSL")
        && Boolean.parseBoolean(settings.get(Setting.KAFKA_CERTIFICATE));
  }
}
