package network.superblock.embedded.kafka;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
 * Runs three brokers as processes, which are also the three controllers. They take as long to
 * notice a death as Kafka does by default. Clients reach them through proxies, from near or from
 * far.
 */
public final class KafkaCluster implements AutoCloseable {

  private static final int BROKERS = 3;
  private static final Duration TO_CATCH_UP = Duration.ofMinutes(2);

  private final List<SupervisedProcess> brokers = new ArrayList<>();
  private final List<TcpProxy> near = new ArrayList<>();
  private final List<TcpProxy> far = new ArrayList<>();
  private final Admin admin;

  /**
   * Starts a new cluster, and returns when all brokers listen.
   *
   * @param distance how long data takes to and from the far clients, one way
   */
  public KafkaCluster(Path data, Duration distance) {
    var cluster = Uuid.randomUuid().toString();
    var controllers = Stream.generate(Port::findFree).limit(BROKERS).toList();
    var voters =
        IntStream.range(0, BROKERS)
            .mapToObj(id -> id + "@" + controllers.get(id).address())
            .collect(joining(","));
    for (var id = 0; id < BROKERS; id++) {
      var port = Port.findFree();
      var settings = new HashMap<>(listeners(port, controllers.get(id), distance));
      settings.put(EmbeddedKafka.CLUSTER_ID, cluster);
      settings.put("node.id", Integer.toString(id));
      settings.put("controller.quorum.voters", voters);
      settings.put("offsets.topic.replication.factor", "3");
      settings.put("min.insync.replicas", "2");
      settings.put("broker.session.timeout.ms", "9000");
      settings.put("broker.heartbeat.interval.ms", "2000");
      brokers.add(
          KafkaProcess.of(
              KafkaOptions.keptIn(data.resolve("broker-" + id)).on(port).with(settings)));
    }
    // No broker starts before a majority of the controllers has.
    try (var threads = Executors.newCachedThreadPool()) {
      brokers.stream()
          .map(it -> CompletableFuture.runAsync(it::start, threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    this.admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                brokers.stream().map(it -> it.port().address()).collect(joining(","))));
  }

  private Map<String, String> listeners(Port own, Port controller, Duration distance) {
    var nearEnd = Port.findFree();
    var farEnd = Port.findFree();
    near.add(TcpProxy.to(nearEnd));
    far.add(new TcpProxy(Port.FREE, List.of(farEnd), distance));
    var direct = "CONTROLLER://" + controller.address() + ",PLAINTEXT://" + own.address();
    return Map.of(
        "listeners", direct + ",NEAR://" + nearEnd.address() + ",FAR://" + farEnd.address(),
        "advertised.listeners",
            direct + ",NEAR://" + address(near.getLast()) + ",FAR://" + address(far.getLast()),
        "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,NEAR:PLAINTEXT,FAR:PLAINTEXT");
  }

  private static String address(TcpProxy link) {
    return Port.fixed(link.port()).address();
  }

  /** Returns what a client needs to use {@link #near} or {@link #far}. */
  public static String bootstrapServers(List<TcpProxy> links) {
    return links.stream().map(KafkaCluster::address).collect(joining(","));
  }

  public List<TcpProxy> near() {
    return List.copyOf(near);
  }

  public List<TcpProxy> far() {
    return List.copyOf(far);
  }

  /** Returns the brokers, and first the one that leads this topic's first partition. */
  public List<SupervisedProcess> leaderFirst(String topic) {
    var sorted = new ArrayList<>(brokers);
    Collections.rotate(sorted, -partitionsOf(Set.of(topic)).getFirst().leader().id());
    return sorted;
  }

  /** Says whether every broker has caught up with every partition. */
  public boolean isInSync() {
    return brokers.stream().allMatch(SupervisedProcess::answers)
        && partitionsOf(answer(admin.listTopics().names())).stream()
            .allMatch(it -> it.isr().size() == BROKERS);
  }

  /** Restarts the brokers in turn, each when the one before has caught up. */
  public void roll() {
    for (var broker : brokers) {
      broker.stop();
      broker.start();
      if (!Polling.until(TO_CATCH_UP, this::isInSync)) {
        throw new IllegalStateException(
            "the broker at " + broker.port().address() + " does not catch up");
      }
    }
  }

  private List<TopicPartitionInfo> partitionsOf(Set<String> topics) {
    return answer(admin.describeTopics(topics).allTopicNames()).values().stream()
        .flatMap(it -> it.partitions().stream())
        .toList();
  }

  private static <T> T answer(KafkaFuture<T> question) {
    return question.toCompletionStage().toCompletableFuture().join();
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
    Stream.concat(near.stream(), far.stream()).forEach(TcpProxy::close);
    // The last broker would wait for controllers that have gone.
    for (var broker : brokers) {
      broker.kill();
      broker.close();
    }
  }
}
