package network.superblock.devnet;

import static java.util.Objects.requireNonNull;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.demo.DemoSigner;
import network.superblock.devnet.infrastructure.Chains;
import network.superblock.devnet.infrastructure.Infrastructure;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.NetworkFile;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.Ports.Use;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.service.ServiceHost;
import network.superblock.devnet.service.ServiceProcess;
import network.superblock.devnet.service.ServiceRunner;
import network.superblock.devnet.service.SharedJvm;
import network.superblock.devnet.setup.ContractUpgrade;
import network.superblock.devnet.setup.DevReserve;
import network.superblock.devnet.setup.ReserveUpgrade;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.service.clock.WallClock;

/** Runs the whole network on this machine: Kafka, Postgres, Ethereum nodes and all services. */
public final class Devnet implements AutoCloseable {
  private static final Duration DEFAULT_SLOT = Duration.ofSeconds(12);

  private final NetworkFacts facts;
  private final Endpoints endpoints;
  private final Infrastructure infrastructure;
  private final ServicePlan plan;
  private final ServiceRunner services;
  private final Optional<ConductedRollup> conducted;
  private final ShutdownSequence shutdown;

  private Devnet(DevnetOptions options, ShutdownSequence shutdown, Consumer<String> progress) {
    this.shutdown = shutdown;
    // Build the OP Stack binaries first: it takes minutes, which would make the genesis time stale.
    var saved = new NetworkFile(options.data).read().map(NetworkFacts::clients);
    if (saved.or(() -> options.clients).orElse(List.of()).contains(RollupClient.OP_STACK)) {
      OpPrograms.ofThisProcess().install(progress);
    }
    this.facts = loadOrCreate(options);
    var ports = new Ports(options.listening.port(), options.listening.freePorts());
    ServiceProcess.killOrphans(options.data);
    ports.requireFreeForServices(facts.rollups());

    progress.accept("starting Kafka, Postgres, L1 and " + facts.chains() + " rollups");
    this.infrastructure =
        new Infrastructure(
            options.data,
            facts,
            ports,
            l1(options, facts),
            options.gethL1,
            options.l1Confs,
            options.distance,
            options.stores,
            shutdown);
    this.endpoints = Endpoints.of(infrastructure.stores().kafka(), ports, facts.rollups());
    this.plan = new ServicePlan(options, facts, ports, infrastructure);
    this.services =
        new ServiceRunner(options.hostChange.apply(host(options, progress)), shutdown, progress);
    if (options.stores.isEmpty()) {
      infrastructure.ownStores().kafkaFailed().thenAccept(services::fail);
    }
    shutdown.add("demo signer", new DemoSigner(ports.of(Use.DEMO_SIGNER), endpoints.sequencers()));
    this.conducted =
        options.underConductor
            ? Optional.of(new ConductedRollup(plan, chains(), shutdown))
            : Optional.empty();
    var all = conducted.map(it -> it.withMembers(plan.services())).orElseGet(plan::services);
    services.launch(all);
    // Start op-node after the sequencer, which serves the Engine API that op-node needs.
    for (var rollup : facts.rollups().subList(conducted.isPresent() ? 1 : 0, facts.chains())) {
      chains().opChain(rollup).ifPresent(chain -> chain.sequence(plan.proxy(rollup).http()));
    }
    conducted.ifPresent(ConductedRollup::sequence);
    // Do not wait for sequencers under op-conductor, because the standbys never report being in
    // sync.
    var members = conducted.map(ConductedRollup::sequencers).orElse(List.of());
    services.awaitInSync(all.stream().filter(it -> !members.contains(it)).toList());
    if (options.upgradesContracts) {
      upgradeContracts(progress);
    }
  }

  private void upgradeContracts(Consumer<String> progress) {
    var missing = new ArrayList<DevReserve>();
    for (var on : chains().rollups()) {
      var node = new NodeClient(on.node().rpc());
      var sequencer = requireNonNull(endpoints.sequencers().get(on.rollup().chain()));
      ContractUpgrade.run(node, new NodeClient(sequencer), progress);
      chains().reserves().stream()
          .filter(
              it -> it.chain().equals(on.rollup().chain()) && node.codeAt(it.address()).isEmpty())
          .forEach(missing::add);
    }
    if (!missing.isEmpty()) {
      ReserveUpgrade.run(new SuperblockClient(endpoints.console()), missing, progress);
    }
  }

  /**
   * Starts the network and returns when all its services are ready.
   *
   * @param progress gets a line for each step
   * @throws StartFailedException if a component does not start; nothing is left running
   */
  public static Devnet start(DevnetOptions options, Consumer<String> progress) {
    return start(options, new ShutdownSequence(), progress);
  }

  /** Starts a devnet. Closing {@code shutdown} stops it, even during startup. */
  public static Devnet start(
      DevnetOptions options, ShutdownSequence shutdown, Consumer<String> progress) {
    try {
      return new Devnet(options, shutdown, progress);
    } catch (RuntimeException e) {
      shutdown.close();
      throw e;
    }
  }

  private static NodeOptions l1(DevnetOptions options, NetworkFacts facts) {
    var interval =
        facts.clients().contains(RollupClient.OP_STACK)
            ? Collections.max(List.of(options.l1Interval, OpChain.L1_INTERVAL))
            : options.l1Interval;
    return NodeOptions.l1(Chains.L1_CHAIN, interval).withEpochOf(options.l1Epoch);
  }

  private static ServiceHost host(DevnetOptions options, Consumer<String> progress) {
    if (options.hosting == Hosting.ONE_JVM) {
      return new SharedJvm();
    }
    var failpoints = options.hosting == Hosting.PROCESSES_WITH_FAILPOINTS;
    return (service, ended) ->
        new ServiceProcess(service, options.data, failpoints, Map.of(), progress, ended);
  }

  private static NetworkFacts loadOrCreate(DevnetOptions options) {
    var file = new NetworkFile(options.data);
    var facts = file.read().orElseGet(() -> create(options));
    requireSame(options, "slots of %s", facts.slot(), options.slot);
    requireSame(options, "%s rollups", facts.chains(), options.chains);
    requireSame(options, "rollups on %s", facts.clients(), options.clients);
    file.write(facts);
    return facts;
  }

  private static NetworkFacts create(DevnetOptions options) {
    var clients = options.clients.orElse(List.of(RollupClient.ANVIL));
    return NetworkFacts.create(
        options.slot.orElse(DEFAULT_SLOT),
        options.chains.orElse(Math.max(NetworkFacts.MIN_CHAINS, clients.size())),
        clients,
        new WallClock().instant(),
        new SecureRandom());
  }

  private static <T> void requireSame(
      DevnetOptions options, String phrase, T saved, Optional<T> asked) {
    if (asked.isEmpty() || asked.get().equals(saved)) {
      return;
    }
    throw new StartFailedException(
        "the network in %s has %s, not %s: start with --clean for a new one, or with another --data"
            .formatted(options.data, phrase.formatted(saved), asked.get()));
  }

  public NetworkFacts facts() {
    return facts;
  }

  public Endpoints endpoints() {
    return endpoints;
  }

  public Infrastructure infrastructure() {
    return infrastructure;
  }

  public Chains chains() {
    return infrastructure.chains();
  }

  /** Returns the first rollup's op-conductor cluster, if it has one. */
  public Optional<ConductedRollup> conducted() {
    return conducted;
  }

  public ServicePlan plan() {
    return plan;
  }

  public ServiceRunner services() {
    return services;
  }

  /** Stops a service such as {@code xt-queue-service}. */
  public void stop(String label) {
    services.stop(plan.service(label));
  }

  /** Starts a stopped service and returns when it is ready. */
  public void restart(String label) {
    services.start(List.of(plan.service(label)));
  }

  @Override
  public void close() {
    shutdown.close();
  }
}
