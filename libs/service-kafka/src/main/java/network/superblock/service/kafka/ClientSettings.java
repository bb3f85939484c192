package network.superblock.service.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.TopicLayout;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** Combines the operator's connection settings with our own settings of Kafka's clients. */
final class ClientSettings {

  private static final int LARGEST_RECORD = Topic.BLOCK.maxMessageBytes();

  /**
   * How long a Kafka connection may be unresponsive before the client replaces it. It is short,
   * because a sequencer may hold back its block until a commit decision arrives through Kafka. See
   * docs/operators/production.md, "Shorten failover".
   */
  private static final int CONNECTION_TIMEOUT_MILLIS = 3_000;

  /**
   * The Kafka request timeout of sequencers and gateways. It is long enough to send the largest
   * block from a distant data centre.
   */
  private static final int FAR_REQUEST_MILLIS = 10_000;

  /** A Kafka broker responds to a fetch after this time even without records, proving liveness. */
  static final int FETCH_WAIT_MILLIS = 1_000;

  /** The maximum retry backoff, so that clients recover soon after a partition leader election. */
  private static final int LONGEST_BACK_OFF_MILLIS = 300;

  private final KafkaConfigBuilder configured;
  private final KafkaConnectionDetails connection;
  private final Sender sender;
  private final AtomicInteger clients = new AtomicInteger();

  ClientSettings(KafkaProperties properties, KafkaConnectionDetails connection, Sender sender) {
    this.configured = KafkaConfigBuilder.of(properties);
    this.connection = connection;
    this.sender = sender;
  }

  /** Generates a Kafka client id. The service's sender id keeps it unique in a shared JVM. */
  String clientId(String purpose) {
    return sender.id().replace('/', '-') + "-" + purpose + "-" + clients.incrementAndGet();
  }

  /**
   * Returns a producer's settings.
   *
   * @param deliveryTimeout how long a record may take from the append to its acknowledgement
   * @param inFlight how many requests may be on their way at a time
   */
  Map<String, Object> producer(String purpose, Duration deliveryTimeout, int inFlight) {
    var settings = common(configured.producer(), purpose);
    settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    settings.put(ProducerConfig.ACKS_CONFIG, "all");
    settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
    settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, inFlight);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "none");
    // Send each record immediately. By default, a Kafka 4 producer waits 5 ms to fill a batch.
    settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
    settings.put(
        ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LARGEST_RECORD + TopicLayout.DEAD_LETTER_OVERHEAD);
    var timeout = (int) deliveryTimeout.toMillis();
    settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, timeout);
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (long) timeout);
    var mayBeFar = sender.role() == Role.SEQUENCER || sender.role() == Role.P2P_GATEWAY;
    settings.put(
        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
        Math.min(timeout, mayBeFar ? FAR_REQUEST_MILLIS : CONNECTION_TIMEOUT_MILLIS));
    return settings;
  }

  Map<String, Object> consumer(String purpose) {
    var settings = common(configured.consumer(), purpose);
    settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    settings.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_WAIT_MILLIS);
    // Detect dead broker connections with an idle timeout. A short request timeout would also abort
    // the fetch of a large record over a slow link.
    settings.putIfAbsent(ConsumerConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG, CONNECTION_TIMEOUT_MILLIS);
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 2 * LARGEST_RECORD);
    settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, LARGEST_RECORD);
    return settings;
  }

  Map<String, Object> admin() {
    var settings = common(configured.admin(), "admin");
    settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 2000);
    settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 3000);
    // Close idle connections, because Kafka's admin client can otherwise hang, despite its request
    // timeouts, on a connection that it opened while the network was down.
    settings.putIfAbsent(
        AdminClientConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG, CONNECTION_TIMEOUT_MILLIS);
    return settings;
  }

  private Map<String, Object> common(KafkaConfigBuilder.ConfigBuilder client, String purpose) {
    var settings = new HashMap<>(client.build());
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, connection.getBootstrapServers());
    settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId(purpose));
    settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 50L);
    settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 1000L);
    settings.putIfAbsent(CommonClientConfigs.RETRY_BACKOFF_MAX_MS_CONFIG, LONGEST_BACK_OFF_MILLIS);
    settings.putIfAbsent(
        CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG, CONNECTION_TIMEOUT_MILLIS);
    settings.putIfAbsent(
        CommonClientConfigs.SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS_CONFIG,
        CONNECTION_TIMEOUT_MILLIS);
    return settings;
  }
}
