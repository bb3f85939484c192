package network.superblock.cli.topic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.superblock.cli.UnreachableException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * What a Kafka cluster says of itself.
 *
 * @param login Kafka's own settings of a client's security; empty where there is none
 */
public record Broker(String bootstrapServers, Map<String, String> login) {

  private static final Duration PATIENCE = Duration.ofSeconds(8);

  /**
   * Its topics by name.
   *
   * @throws UnreachableException if no broker answers
   */
  public SortedMap<String, TopicDescription> topics() {
    var patience = (int) PATIENCE.toMillis();
    try (var admin =
        Admin.create(
            settings(
                Map.of(
                    AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                    patience,
                    AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                    patience)))) {
      var names = admin.listTopics().names().get(PATIENCE.toSeconds() * 2, TimeUnit.SECONDS);
      var found = admin.describeTopics(names).allTopicNames();
      return new TreeMap<>(found.get(PATIENCE.toSeconds() * 2, TimeUnit.SECONDS));
    } catch (ExecutionException | TimeoutException e) {
      throw unreachable(Optional.ofNullable(e.getCause()).orElse(e));
    } catch (KafkaException e) {
      throw unreachable(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** A client's settings: where the cluster is, how to log in, and more. */
  public Map<String, Object> settings(Map<String, Object> more) {
    var settings = new HashMap<String, Object>(login);
    settings.putAll(more);
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
    return settings;
  }

  private UnreachableException unreachable(Throwable cause) {
    var inner = cause;
    while (inner.getCause() != null) inner = inner.getCause();
    // A certificate or a password is not repaired by another address.
    return new UnreachableException(
        isAboutLogin(cause)
            ? "Kafka at %s refuses the login (%s): check --kafka-config, and that its certificates are valid"
                .formatted(bootstrapServers, inner.getMessage())
            : "no Kafka broker answers at %s (%s). Start the network, or correct --kafka"
                .formatted(bootstrapServers, inner.getMessage()));
  }

  private static boolean isAboutLogin(Throwable cause) {
    return cause instanceof AuthenticationException || cause instanceof AuthorizationException;
  }
}
