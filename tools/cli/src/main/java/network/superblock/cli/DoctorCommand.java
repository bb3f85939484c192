package network.superblock.cli;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.replay.LostRecords;
import network.superblock.cli.service.Doctor;
import network.superblock.cli.service.Finding;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Says what is wrong with a network and what to do. */
@Command(
    name = "doctor",
    description = "Checks brokers, topics, services, rollups, nodes, database and keys.")
final class DoctorCommand implements Callable<Integer> {

  /** The alert RollupStandsStill waits as long. */
  private static final Duration STANDSTILL = Duration.ofMinutes(1);

  @Mixin private KafkaOption kafka = new KafkaOption();

  @Mixin private L1Option l1 = new L1Option();
  @Mixin private NetworkOption network = new NetworkOption();
  @Mixin private Output output = new Output();

  @Option(
      names = "--l2",
      paramLabel = "<url>",
      description = "a rollup's JSON-RPC; may be repeated")
  private List<URI> l2 = new ArrayList<>();

  @Option(
      names = "--postgres",
      paramLabel = "<jdbc url>",
      description = "jdbc:postgresql://host/database?user=u&password=p")
  private @Nullable String postgres;

  @Option(names = "--key", paramLabel = "<file>", description = "a signing key; may be repeated")
  private List<Path> keys = new ArrayList<>();

  @Override
  public Integer call() {
    var findings = new ArrayList<>(Doctor.kafka(kafka.broker()));
    for (var name : List.of("slot", "xt-queue", "block-store", "superblock")) {
      findings.add(Doctor.service(network.service(name + "-service")));
    }
    findings.add(LostRecords.find(kafka.broker(), network.service("block-store-service")));
    findings.addAll(Doctor.rollups(network.queue().at()));
    findings.addAll(Doctor.clocks(network.queue().at(), ThisMachine::now));
    findings.add(node("L1", l1.url(), Optional.empty()));
    l2.forEach(each -> findings.add(node("L2", each, Optional.of(STANDSTILL))));
    if (postgres != null) {
      findings.add(Doctor.postgres(postgres));
    }
    keys.forEach(each -> findings.add(Doctor.key(each)));
    findings.forEach(output::finding);
    return findings.stream().allMatch(Finding::good) ? Exit.OK : Exit.NO;
  }

  private static Finding node(String name, URI at, Optional<Duration> oldest) {
    return Doctor.node(name, at, ThisMachine.now(), oldest);
  }
}
