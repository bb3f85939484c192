package network.superblock.acceptance.bank;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.acceptance.TestDevnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.infrastructure.StoreAddresses;
import network.superblock.devnet.service.Program;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.embedded.Port;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.kafka.KafkaCluster;
import network.superblock.embedded.postgres.PostgresCluster;

/**
 * The stores of a production network, with a proxy on each link of a service. The rollups are far
 * away.
 */
final class ReplicatedStores implements AutoCloseable {

  /** Data takes this long each way. */
  private static final Duration DISTANCE = Duration.ofMillis(40);

  private final KafkaCluster kafka;
  private final PostgresCluster postgres;
  private final SortedMap<String, List<TcpProxy>> links = new TreeMap<>();

  ReplicatedStores(Path data) {
    this.kafka = new KafkaCluster(data.resolve("kafka"), DISTANCE);
    this.postgres = new PostgresCluster(data.resolve("postgres"));
    links.put("kafka", kafka.near());
    links.put("far-kafka", kafka.far());
    links.put("postgres", List.of(postgres.link()));
  }

  DevnetOptions carry(DevnetOptions options) {
    return options
        .stores(
            new StoreAddresses(
                KafkaCluster.bootstrapServers(kafka.near()),
                KafkaCluster.bootstrapServers(kafka.far()),
                postgres.createDatabase("superblock")))
        .changeHost(host -> (service, ended) -> host.start(connected(service), ended));
  }

  private ServiceSpec connected(ServiceSpec service) {
    // The test's own users call the console, and its calls pass the proxies of the other services.
    if (service.program() == Program.CONSOLE) {
      return service;
    }
    var hidden = Port.findFree();
    var isFar = service.program() == Program.SEQUENCER_SERVICE;
    add(
        "services",
        new TcpProxy(service.port(), List.of(hidden), isFar ? DISTANCE : Duration.ZERO));
    var changed = service.with("server.port", hidden.number());
    for (var setting : service.settings().entrySet()) {
      if (setting.getValue().startsWith("http://")) {
        var proxy = TcpProxy.to(Port.fixed(URI.create(setting.getValue()).getPort()));
        add(linkOf(service, setting.getKey()), proxy);
        changed = changed.with(setting.getKey(), Port.fixed(proxy.port()).http());
      }
    }
    return service.program() == Program.RELAYER_SERVICE
        ? changed
        : changed
            .with("superblock.kafka.replication-factor", 3)
            .with("superblock.kafka.min-insync-replicas", 2);
  }

  private static String linkOf(ServiceSpec service, String setting) {
    return switch (setting) {
      case "superblock.l1.url" -> "l1";
      case "superblock.sequencer.publisher", "relayer.network" -> "services";
      case "superblock.sequencer.node", "superblock.sequencer.engine" ->
          service.label().endsWith("-" + TestDevnet.A) ? "client-A" : "client-B";
      default -> "verifiers";
    };
  }

  private void add(String link, TcpProxy proxy) {
    links.computeIfAbsent(link, _ -> new ArrayList<>()).add(proxy);
  }

  KafkaCluster kafka() {
    return kafka;
  }

  PostgresCluster postgres() {
    return postgres;
  }

  /** Returns the proxies of each link, by the name that faults give it. */
  SortedMap<String, List<TcpProxy>> links() {
    return links;
  }

  @Override
  public void close() {
    links.values().forEach(link -> link.forEach(TcpProxy::close));
    kafka.close();
    postgres.close();
  }
}
