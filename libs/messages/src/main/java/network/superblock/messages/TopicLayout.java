package network.superblock.messages;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings with which the network's Kafka topics are created.
 *
 * @param partitions the number of partitions of each topic that is keyed by chain
 * @param retention how long records are kept, except in the slot topic and dead-letter topics
 */
public record TopicLayout(
    short replicationFactor,
    int minInsyncReplicas,
    int partitions,
    Duration retention,
    long slotRetentionBytes,
    Duration deadLetterRetention) {

  /** The bytes that a record may grow by when it is copied to a dead-letter topic. */
  public static final int DEAD_LETTER_OVERHEAD = 64 << 10;

  /** The shortest retention. Ethereum finalizes in about 15 minutes, and sometimes takes longer. */
  public static final Duration MIN_RETENTION = Duration.ofHours(1);

  private static final long MIN_SLOT_BYTES = 1L << 30;

  /** A size limit must hold the largest records at this interval for the shortest retention. */
  private static final Duration RECORD_INTERVAL = Duration.ofSeconds(2);

  private static final String UNLIMITED = "-1";
  private static final String MAX_BYTES = "max.message.bytes";
  private static final String MAX_DECOMPRESSED = "max.decompressed.message.bytes";
  private static final String COMPRESSION = "compression.type";
  private static final String CLEANUP = "cleanup.policy";
  private static final String RETENTION = "retention.ms";
  private static final String RETENTION_BYTES = "retention.bytes";
  private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

  /** A Kafka topic to create, with its configs keyed by Kafka's property names. */
  public record Definition(
      String name, int partitions, short replicas, SortedMap<String, String> configs) {

    /**
     * Returns the topic to create instead, if a broker's refusal names the decompression limit. The
     * broker then unpacks each compressed batch itself and applies {@code max.message.bytes} to the
     * result, so no consumer receives one. That costs the broker memory, so it is the second
     * choice.
     */
    public Optional<Definition> fallbackAfter(String refusal) {
      if (!configs.containsKey(MAX_DECOMPRESSED) || !refusal.contains(MAX_DECOMPRESSED)) {
        return Optional.empty();
      }
      var older = new TreeMap<>(configs);
      older.remove(MAX_DECOMPRESSED);
      older.put(COMPRESSION, "uncompressed");
      return Optional.of(new Definition(name, partitions, replicas, older));
    }

    /** Lists the settings that the network depends on, and that an existing topic lacks. */
    public List<String> unmetBy(Map<String, String> actual) {
      return configs.entrySet().stream()
          .filter(it -> !isMet(it.getKey(), it.getValue(), actual))
          .map(it ->
              it.getKey().equals(MAX_DECOMPRESSED)
                  ? "%s with %s=producer, or else %2$s=uncompressed".formatted(it, COMPRESSION)
                  : it.toString())
          .toList();
    }

    private boolean isMet(String key, String wanted, Map<String, String> actual) {
      var compression = actual.getOrDefault(COMPRESSION, "producer");
      // A provider may hide a setting. Only a hidden decompression limit counts as missing.
      var value = actual.getOrDefault(key, wanted);
      return switch (key) {
        case MAX_BYTES -> Long.parseLong(value) >= Long.parseLong(wanted);
        case MAX_DECOMPRESSED ->
            compression.equals("uncompressed")
                || (compression.equals("producer") && wanted.equals(actual.get(key)));
        case CLEANUP -> holdsDeadLetters() || value.equals(wanted);
        case RETENTION ->
            holdsDeadLetters()
                || value.equals(UNLIMITED)
                || (!wanted.equals(UNLIMITED) && Long.parseLong(value) >= MIN_RETENTION.toMillis());
        case RETENTION_BYTES ->
            holdsDeadLetters() || value.equals(UNLIMITED) || Long.parseLong(value) >= minBytes();
        case UNCLEAN_ELECTION -> value.equals(wanted);
        default -> true;
      };
    }

    private boolean holdsDeadLetters() {
      return Topic.named(name).isEmpty();
    }

    private long minBytes() {
      var topic = Topic.named(name).orElseThrow();
      return topic == Topic.SLOT
          ? MIN_SLOT_BYTES
          : MIN_RETENTION.dividedBy(RECORD_INTERVAL) * topic.maxMessageBytes();
    }
  }

  public TopicLayout {
    if (minInsyncReplicas < 1 || minInsyncReplicas > replicationFactor) {
      throw new IllegalArgumentException(
          "min in-sync replicas must lie between 1 and the replication factor");
    }
    if (slotRetentionBytes < MIN_SLOT_BYTES) {
      throw new IllegalArgumentException("the slot topic's retention must be at least 1GB");
    }
    if (partitions < 1) {
      throw new IllegalArgumentException("a topic needs a partition");
    }
  }

  /** Returns the default replication factor on a cluster of this many brokers. */
  public static short replicationFactorFor(int brokers) {
    return (short) Math.min(3, brokers);
  }

  /** Returns the default {@code min.insync.replicas}, with which one broker can restart. */
  public static int minInsyncReplicasFor(int replicationFactor) {
    return Math.max(1, replicationFactor - 1);
  }

  /** Returns every topic, each followed by its dead-letter topic. */
  public List<Definition> definitions() {
    return Arrays.stream(Topic.values())
        .flatMap(topic -> Stream.of(records(topic), deadLetters(topic)))
        .toList();
  }

  private Definition records(Topic topic) {
    var configs = configs(topic.maxMessageBytes(), retention, "delete");
    configs.put(UNCLEAN_ELECTION, "false");
    if (topic == Topic.SLOT) {
      // Limit the slot topic by size, not by age. During a long outage, an age limit would delete
      // the latest slot's records, from which the publisher recovers its state.
      configs.put(RETENTION, UNLIMITED);
      configs.put(RETENTION_BYTES, Long.toString(slotRetentionBytes));
    } else {
      // Limit how far a compressed Kafka batch may expand, to protect consumers from decompression
      // bombs. The limit can be tiny, because our services never compress batches.
      configs.put(MAX_DECOMPRESSED, "1024");
    }
    var count = topic.partitions(partitions);
    return new Definition(topic.topicName(), count, replicationFactor, configs);
  }

  private Definition deadLetters(Topic topic) {
    var maxBytes = topic.maxMessageBytes() + DEAD_LETTER_OVERHEAD;
    var configs = configs(maxBytes, deadLetterRetention, "compact,delete");
    return new Definition(topic.deadLetterTopicName(), 1, replicationFactor, configs);
  }

  private SortedMap<String, String> configs(int maxBytes, Duration kept, String cleanup) {
    var configs = new TreeMap<String, String>();
    configs.put(CLEANUP, cleanup);
    configs.put(RETENTION, Long.toString(kept.toMillis()));
    configs.put(RETENTION_BYTES, UNLIMITED);
    configs.put(MAX_BYTES, Integer.toString(maxBytes));
    configs.put("min.insync.replicas", Integer.toString(minInsyncReplicas));
    return configs;
  }
}
