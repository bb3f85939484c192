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
import network.superblock.devnet.service.Program;
import network.superblock.devnet.service.ServiceHost;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.embedded.Port;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.postgres.PostgresCluster;

/**
 * The stores of a production network, with a proxy on each link of a service. The rollups are far
 * away, and slot-service has two replicas.
 */
final class ReplicatedStores implements AutoCloseable {

  /** Data takes this long each way. */
  static final Duration DISTANCE = Duration.ofMillis(40);

  private final BankKafka kafka;
  private final PostgresCluster postgres;
  private final SortedMap<String, List<TcpProxy>> links = new TreeMap<>();

  ReplicatedStores(Path data, BankKafka kafka) {
    this.kafka = kafka;
    this.postgres = new PostgresCluster(data.resolve("postgres"));
    links.put("kafka", kafka.links(name -> !name.startsWith("sequencer")));
    links.put("far-kafka", kafka.links(name -> name.startsWith("sequencer")));
    links.put("postgres", List.of(postgres.link()));
  }

  DevnetOptions carry(DevnetOptions options) {
    return options
        .stores(kafka.with(postgres.createDatabase("superblock")))
        .changeHost(host ->
            (service, ended) -> {
              var started = replicasOf(service).stream().map(it -> host.start(it, ended)).toList();
              return () -> started.forEach(ServiceHost.StartedService::close);
            });
  }

  /** Puts a service's replicas behind a proxy on the service's port. */
  private List<ServiceSpec> replicasOf(ServiceSpec service) {
    // The test's own users call the console, and its calls pass the proxies of the other services.
    if (service.program() == Program.CONSOLE) {
      return List.of(service);
    }
    var replicas = new ArrayList<>(List.of(connected(service, service.label())));
    if (service.program() == Program.SLOT_SERVICE) {
      replicas.add(
          connected(service, SlotReplicas.SECOND)
              .with("superblock.identity.sender", "slot-service/second"));
    }
    var ports = replicas.stream().map(ServiceSpec::port).toList();
    var isFar = service.program() == Program.SEQUENCER_SERVICE;
    add("services", new TcpProxy(service.port(), ports, isFar ? DISTANCE : Duration.ZERO));
    return List.copyOf(replicas);
  }

  private ServiceSpec connected(ServiceSpec service, String label) {
    var hidden = Port.findFree();
    var changed =
        new ServiceSpec(label, service.program(), hidden, service.settings())
            .with("server.port", hidden.number());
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
      case "superblock.sequencer.publisher" -> "services";
      case "superblock.sequencer.node", "superblock.sequencer.engine" ->
          service.label().endsWith("-" + TestDevnet.A) ? "client-A" : "client-B";
      default -> service.program() == Program.RELAYER_SERVICE ? "services" : "verifiers";
    };
  }

  private void add(String link, TcpProxy proxy) {
    links.computeIfAbsent(link, _ -> new ArrayList<>()).add(proxy);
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

    postgres.close();
  }
}
