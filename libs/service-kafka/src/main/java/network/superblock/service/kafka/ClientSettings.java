package network.superblock.service.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.TopicLayout;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** Combines the operator's connection settings with our own settings of Kafka's clients. */
final class ClientSettings {

  private static final int LARGEST_RECORD = Topic.BLOCK.maxMessageBytes();
  private static final int SILENCE_MILLIS = 15_000;
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

  private final KafkaProperties properties;
  private final KafkaConnectionDetails connection;
  private final Sender sender;
  private final AtomicInteger clients = new AtomicInteger();

  ClientSettings(KafkaProperties properties, KafkaConnectionDetails connection, Sender sender) {
    this.properties = properties;
    this.connection = connection;
    this.sender = sender;
  }

  /** Makes up an id for a new client. The id is unique in the JVM, because senders are. */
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
    var settings = common(properties.buildProducerProperties(), purpose);
    settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    settings.put(ProducerConfig.ACKS_CONFIG, "all");
    settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
    settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, inFlight);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "none");
    // Kafka 4's own default would hold every record back for 5 ms.
    settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
    settings.put(
        ProducerConfig.MAX_REQUEST_SIZE_CONFIG, LARGEST_RECORD + TopicLayout.DEAD_LETTER_OVERHEAD);
    var timeout = (int) deliveryTimeout.toMillis();
    settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, timeout);
    settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (long) timeout);
    settings.put(
        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
        (int) Math.min(timeout, REQUEST_TIMEOUT.toMillis()));
    return settings;
  }

  /**
   * Returns a consumer's settings. A fetch returns at once when a record comes, so a long wait only
   * saves empty fetches. With several partitions it could hold up one whose leader has just
   * changed.
   */
  Map<String, Object> consumer(String purpose, int partitions) {
    var settings = common(properties.buildConsumerProperties(), purpose);
    settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    settings.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, partitions == 1 ? 6000 : 1100);
    // A silent connection costs one timeout. An idle one would cost another when its broker comes
    // to lead.
    settings.putIfAbsent(ConsumerConfig.REQUEST_TIMEOUT_MS_CONFIG, SILENCE_MILLIS);
    settings.putIfAbsent(ConsumerConfig.CONNECTIONS_MAX_IDLE_MS_CONFIG, SILENCE_MILLIS);
    settings.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 2 * LARGEST_RECORD);
    settings.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, LARGEST_RECORD);
    return settings;
  }

  Map<String, Object> admin() {
    var settings = common(properties.buildAdminProperties(), "admin");
    settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 2000);
    settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 3000);
    return settings;
  }

  private Map<String, Object> common(Map<String, Object> configured, String purpose) {
    var settings = new HashMap<>(configured);
    settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, connection.getBootstrapServers());
    settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, clientId(purpose));
    settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG, 50L);
    settings.put(CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG, 1000L);
    return settings;
  }
}
