package network.superblock.embedded.kafka;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.embedded.Polling;
import network.superblock.embedded.Port;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.TcpProxy;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;

/**
 * Runs a Kafka cluster whose broker processes are also its controllers. For fault injection, a
 * client can connect through its own named link, which is one TCP proxy per broker.
 */
public final class KafkaCluster implements AutoCloseable {

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(2);

  private final List<SupervisedProcess> brokers = new ArrayList<>();
  private final SortedMap<String, List<TcpProxy>> links = new TreeMap<>();
  private final Admin admin;

  /**
   * Starts a new Kafka cluster, and returns when all brokers listen.
   *
   * @param common settings for all brokers, in addition to those of {@link EmbeddedKafka}
   * @param delays the one-way latency of each named set of TCP proxies to the brokers
   */
  public KafkaCluster(
      Path data, int size, Map<String, String> common, Map<String, Duration> delays) {
    var cluster = Uuid.randomUuid().toString();
    var controllers = Stream.generate(Port::findFree).limit(size).toList();
    var voters =
        IntStream.range(0, size)
            .mapToObj(id -> id + "@" + controllers.get(id).address())
            .collect(joining(","));
    for (var id = 0; id < size; id++) {
      var port = Port.findFree();
      var settings = new HashMap<>(listeners(port, controllers.get(id), delays));
      settings.put(EmbeddedKafka.CLUSTER_ID, cluster);
      settings.put("node.id", Integer.toString(id));
      settings.put("controller.quorum.voters", voters);
      settings.putAll(common);
      brokers.add(
          KafkaProcess.of(
              KafkaOptions.keptIn(data.resolve("broker-" + id)).on(port).with(settings)));
    }
    // Start the brokers in parallel, because each waits for a controller quorum.
    try (var threads = Executors.newCachedThreadPool()) {
      brokers.stream()
          .map(it -> CompletableFuture.runAsync(it::start, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    this.admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
  }

  /**
   * Configures a Kafka listener for each TCP proxy in front of a broker. The listener advertises
   * the proxy's address, so that clients keep connecting through that proxy.
   */
  private Map<String, String> listeners(Port own, Port controller, Map<String, Duration> delays) {
    var bound =
        new StringBuilder("CONTROLLER://" + controller.address() + ",PLAINTEXT://" + own.address());
    var advertised = new StringBuilder(bound);
    var protocols = new StringBuilder("PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");
    delays.forEach((link, delay) -> {
      var end = Port.findFree();
      var proxy = new TcpProxy(Port.FREE, List.of(end), delay);
      links.computeIfAbsent(link, _ -> new ArrayList<>()).add(proxy);
      var name = link.toUpperCase(Locale.ROOT);
      bound.append(",%s://%s".formatted(name, end.address()));
      advertised.append(",%s://%s".formatted(name, address(proxy)));
      protocols.append(",%s:PLAINTEXT".formatted(name));
    });
    return Map.of(
        "listeners", bound.toString(),
        "advertised.listeners", advertised.toString(),
        "listener.security.protocol.map", protocols.toString());
  }

  private static String address(TcpProxy proxy) {
    return Port.fixed(proxy.port()).address();
  }

  /** Returns the brokers' direct addresses, which skip the fault-injecting proxies. */
  public String bootstrapServers() {
    return brokers.stream().map(it -> it.port().address()).collect(joining(","));
  }

  /** Returns the bootstrap servers that reach Kafka through the named set of TCP proxies. */
  public String bootstrapServers(String link) {
    return link(link).stream().map(KafkaCluster::address).collect(joining(","));
  }

  /** Returns the named set of fault-injecting TCP proxies, one for each Kafka broker. */
  public List<TcpProxy> link(String name) {
    return List.copyOf(Objects.requireNonNull(links.get(name), name));
  }

  public List<SupervisedProcess> brokers() {
    return List.copyOf(brokers);
  }

  /** Returns the brokers, starting with the leader of the topic's first partition. */
  public List<SupervisedProcess> leaderFirst(String topic) {
    var sorted = new ArrayList<>(brokers);
    Collections.rotate(sorted, -partitionsOf(Set.of(topic)).getFirst().leader().id());
    return sorted;
  }

  /** Returns true if every broker is up and in the ISR of every partition. */
  public boolean isInSync() {
    return brokers.stream().allMatch(SupervisedProcess::responds)
        && partitionsOf(await(admin.listTopics().names())).stream()
            .allMatch(it -> it.isr().size() == brokers.size());
  }

  /** Performs a rolling restart, waiting for each broker to catch up. */
  public void roll() {
    for (var broker : brokers) {
      broker.stop();
      broker.start();
      if (!Polling.until(CATCH_UP_TIMEOUT, this::isInSync)) {
        throw new IllegalStateException(
            "the broker at " + broker.port().address() + " does not catch up");
      }
    }
  }

  private List<TopicPartitionInfo> partitionsOf(Set<String> topics) {
    return await(admin.describeTopics(topics).allTopicNames()).values().stream()
        .flatMap(it -> it.partitions().stream())
        .toList();
  }

  private static <T> T await(KafkaFuture<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    links.values().forEach(link -> link.forEach(TcpProxy::close));
    // Kill the brokers: in a clean shutdown the last would wait for the stopped controllers.
    for (var broker : brokers) {
      broker.kill();
      broker.close();
    }
  }
}
