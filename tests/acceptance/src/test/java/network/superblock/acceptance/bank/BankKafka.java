package network.superblock.acceptance.bank;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import network.superblock.acceptance.Handbook;
import network.superblock.acceptance.bank.BankNetwork.Setup;
import network.superblock.devnet.infrastructure.StoreAddresses;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.kafka.KafkaCluster;
import network.superblock.embedded.postgres.PostgresDatabase;

/**
 * Runs a setup's brokers. Each sequencer and each slot-service has its own link to them, which
 * bears the service's label.
 */
final class BankKafka implements AutoCloseable {

  /** On replicated stores all other services share this link. */
  private static final String OTHERS = "others";

  private final Map<String, Duration> delays = new TreeMap<>();
  private final KafkaCluster cluster;

  BankKafka(Setup setup, Path data) {
    var isReplicated = setup == Setup.REPLICATED;
    var distance = isReplicated ? ReplicatedStores.DISTANCE : Duration.ZERO;
    var members = setup == Setup.CONDUCTOR ? List.of("-0", "-1", "-2") : List.of("");
    members.forEach(member -> delays.put("sequencer-" + A + member, distance));
    delays.put("sequencer-" + B, distance);
    delays.put(SlotReplicas.FIRST, Duration.ZERO);
    if (isReplicated) {
      delays.put(SlotReplicas.SECOND, Duration.ZERO);
      delays.put(OTHERS, Duration.ZERO);
    }
    var folder = data.resolve("kafka");
    this.cluster =
        isReplicated
            ? new KafkaCluster(folder, 3, handbookSettings(), delays)
            : new KafkaCluster(folder, 1, Map.of(), delays);
  }

  private static Map<String, String> handbookSettings() {
    try {
      return Handbook.blocks("docs/operators/production.md", "properties")
          .getFirst()
          .lines()
          .map(line -> line.split("=", 2))
          .collect(Collectors.toMap(words -> words[0], words -> words[1]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  KafkaCluster cluster() {
    return cluster;
  }

  /** Lets a service use its link, if it has one. */
  ServiceSpec connect(ServiceSpec service) {
    var setting = "spring.kafka.bootstrap-servers";
    var link = delays.containsKey(service.label()) ? service.label() : OTHERS;
    return service.settings().containsKey(setting) && delays.containsKey(link)
        ? service.with(setting, cluster.bootstrapServers(link))
        : service;
  }

  /** Returns the proxies of the links whose names pass the test. */
  List<TcpProxy> links(Predicate<String> names) {
    return delays.keySet().stream().filter(names).flatMap(it -> cluster.link(it).stream()).toList();
  }

  StoreAddresses with(PostgresDatabase database) {
    return new StoreAddresses(cluster.bootstrapServers(), cluster.bootstrapServers(), database);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
