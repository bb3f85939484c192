package network.superblock.bench.scale;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.superblock.bench.network.ChartJvm;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.infrastructure.Chains;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.service.Program;
import network.superblock.devnet.service.ServiceProcess;
import network.superblock.devnet.service.ServiceRunner;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.protocol.NetworkId;

/** Runs L1, Kafka, Postgres and the publisher's four services, each as a process of its own. */
final class PublisherProcesses {

  private static final List<PublisherRole> ROLES =
      List.of(
          PublisherRole.BLOCK_STORE_SERVICE,
          PublisherRole.SUPERBLOCK_SERVICE,
          PublisherRole.XT_QUEUE_SERVICE,
          PublisherRole.SLOT_SERVICE);

  private static final List<String> KAFKA_FLAGS =
      List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

  private static final Duration L1_INTERVAL = Duration.ofSeconds(2);

  private final NetworkFacts facts;
  private final EthereumNode l1;
  private final String kafka;
  private final PostgresDatabase database;
  private final Map<PublisherRole, ServiceSpec> services = new TreeMap<>();
  private final SortedMap<String, ProcessHandle> processes = new TreeMap<>();

  /**
   * Starts L1, Kafka, Postgres and the publisher, and waits until they are ready. Closing {@code
   * shutdown} stops them.
   */
  PublisherProcesses(NetworkFacts facts, ShutdownSequence shutdown, Consumer<String> progress)
      throws IOException {
    this.facts = facts;
    var data = shutdown.add("directory", DataDirectory.temporary().lock("benchmark")).root();
    var broker =
        shutdown.add(
            "Kafka",
            ForkedJvm.start(KAFKA_FLAGS, ChartJvm.ENVIRONMENT, KafkaHost.class, data.toString()));
    var tables = data.resolve("postgres");
    var postgres = shutdown.add("Postgres", EmbeddedPostgres.start(PostgresOptions.keptIn(tables)));
    this.database = postgres.createDatabase("superblock");
    this.l1 = shutdown.add("L1", EthereumNode.start(NodeOptions.l1(Chains.L1_CHAIN, L1_INTERVAL)));
    ChainSetup.prepareL1(l1Client(), facts.genesisHash(), new NetworkId(facts.id()));
    // Mine two L1 blocks to finalize the deployment: services read only finalized blocks.
    l1Client().call("anvil_mine", "0x2");
    this.kafka = broker.awaitReady();
    ROLES.forEach(role -> services.put(role, service(role)));
    new ServiceRunner(
            (service, ended) ->
                new ServiceProcess(service, data, false, ChartJvm.ENVIRONMENT, progress, ended),
            shutdown,
            progress)
        .launch(List.copyOf(services.values()));
    processes.put("kafka", broker.handle());
    processes.put("postgres", EmbeddedPostgres.processIn(tables).orElseThrow().handle());
    for (var service : services.values()) {
      var pid = Files.readString(data.resolve("processes", service.label() + ".pid"));
      processes.put(service.label(), ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
    }
  }

  private ServiceSpec service(PublisherRole role) {
    var program = Program.valueOf(role.name());
    var service =
        ServiceSpec.of(program.programName(), program, Port.findFree())
            .with("superblock.security.profile", "devnet")
            .with("superblock.identity.sender", program.programName() + "/bench")
            .with("superblock.identity.key", Accounts.keyOf(role).privateKey())
            .with("spring.kafka.bootstrap-servers", kafka)
            .with("superblock.network.id", facts.id())
            .with("superblock.network.genesis", facts.genesis())
            .with("superblock.network.genesis-hash", facts.genesisHash())
            .with("superblock.network.slot-duration", facts.slot())
            .with("superblock.network.seal-cutover", facts.schedule().sealCutover())
            .with("superblock.network.scp-timer", facts.schedule().scpTimer())
            .with("superblock.l1.url", l1.rpc())
            .with("superblock.l1.poll", facts.slot().dividedBy(2))
            .with("superblock.l1.chain-id", Chains.L1_CHAIN)
            .with("superblock.l1.registry", ChainSetup.ON_L1.registry())
            .with("superblock.l1.settlement", ChainSetup.ON_L1.settlement());
    if (role == PublisherRole.SLOT_SERVICE) {
      return service;
    }
    var stored =
        service
            .with("superblock.postgres.url", database.url())
            .with("superblock.postgres.username", database.user())
            .with("superblock.postgres.password", database.password());
    return role == PublisherRole.SUPERBLOCK_SERVICE
        ? stored.with("superblock.publishing.key", Accounts.l1Publisher().privateKey())
        : stored;
  }

  NodeClient l1Client() {
    return new NodeClient(l1.rpc());
  }

  String kafka() {
    return kafka;
  }

  PostgresDatabase database() {
    return database;
  }

  URI http(PublisherRole role) {
    return requireNonNull(services.get(role)).http();
  }

  /** Returns the main process of Kafka, of Postgres and of each service. */
  SortedMap<String, ProcessHandle> byName() {
    return processes;
  }
}
