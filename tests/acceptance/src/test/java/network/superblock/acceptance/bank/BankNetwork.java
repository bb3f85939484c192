package network.superblock.acceptance.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.Handbook;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.bank.BankFault.Injection;
import network.superblock.acceptance.bank.BankFault.Signal;
import network.superblock.client.ApiException;
import network.superblock.devnet.ConductedRollup;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.infrastructure.Chains;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.ServerProcess;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpCluster;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.embedded.postgres.PostgresCluster;
import network.superblock.ethereum.ChainId;
import network.superblock.market.MarketNetwork;
import network.superblock.messages.Topic;
import network.superblock.testkit.PostgresAdmin;

/**
 * Runs each part of a network as a process, and sends signals to them. A supervisor starts again
 * what has ended.
 */
final class BankNetwork extends TestDevnet {
  private static final String POSTGRES = "postgres";

  enum Setup {
    GETH,
    OP_STACK,
    /** Both rollups run on the OP Stack, and A has three members under op-conductor. */
    CONDUCTOR,
    /** Both rollups run on the OP Stack, and the network on {@link ReplicatedStores}. */
    REPLICATED
  }

  private final Path data;
  private final BankKafka kafka;
  private final SlotReplicas slotReplicas;

  /** Each service's own address, by its label. */
  private final Map<String, URI> addresses;

  private final SortedMap<String, Supplier<List<TcpProxy>>> links = new TreeMap<>();
  private final SortedMap<String, Supplier<ProcessHandle>> processes = new TreeMap<>();
  private final List<SupervisedProcess> programs = new ArrayList<>();
  private final SortedMap<ChainId, List<URI>> clients = new TreeMap<>();

  private final SortedMap<String, String> labels = new TreeMap<>();
  private final Map<Injection, Runnable> operations = new LinkedHashMap<>();

  /** These processes have no supervisor. */
  private final Map<String, Runnable> restarts = new HashMap<>();

  private Optional<ReplicatedStores> replicated = Optional.empty();
  private Optional<SinglePostgres> postgres = Optional.empty();

  /** The member that led when the network was last seen whole. */
  private int leader;

  private BankNetwork(
      DevnetOptions options, Path data, BankKafka kafka, Map<String, URI> addresses) {
    super(options);
    this.data = data;
    this.kafka = kafka;
    this.addresses = addresses;
    this.slotReplicas = new SlotReplicas(data, addresses, waitsForDecisions(A));
    Stream.of(
            "slot-service",
            "xt-queue-service",
            "block-store-service",
            "superblock-service",
            "relayer-service",
            "console")
        .forEach(label -> addService(label, label));
    processes.put("slot-service", () -> service(slotReplicas.leader()));
    links.put("slot-service", () -> kafka.cluster().link(slotReplicas.leader()));
    programs.addAll(kafka.cluster().brokers());
    for (var node : devnet().chains().rollups()) {
      var chain = node.rollup().chain();
      addService("gateway-" + letterOf(chain), "p2p-gateway-" + chain);
      add("verifier-" + letterOf(chain), node.verifier().orElseThrow().node());
      devnet()
          .conducted()
          .filter(_ -> chain.equals(A))
          .ifPresentOrElse(this::addMembers, () -> addSingle(node));
    }
  }

  /**
   * Runs a test on a new network, or skips it if the setup's programs are missing.
   *
   * @param change is applied to each service before it starts
   */
  static void run(
      Setup setup, Path data, UnaryOperator<ServiceSpec> change, Consumer<BankNetwork> test) {
    assumeTrue(
        setup == Setup.GETH ? Geth.isInstalled() : OpPrograms.ofThisProcess().areInstalled(),
        "see CONTRIBUTING.md for geth and the OP Stack");
    var options =
        options(data).client(setup == Setup.GETH ? RollupClient.GETH : RollupClient.OP_STACK);
    start(setup, setup == Setup.CONDUCTOR ? options.underConductor() : options, data, change, test);
  }

  /**
   * Runs a test on services that another checkout has built. The network's operations upgrade them.
   */
  static void runFrom(Path checkout, Path data, Consumer<BankNetwork> test) {
    var started = new HashSet<String>();
    start(
        Setup.OP_STACK,
        options(data).client(RollupClient.OP_STACK, RollupClient.GETH),
        data,
        service -> started.add(service.label()) ? asReleased(service).builtIn(checkout) : service,
        network -> {
          network.labels.forEach((name, label) ->
              network.operations.put(
                  Injection.parse("UPGRADE " + name),
                  () -> {
                    network.devnet().stop(label);
                    network.devnet().restart(label);
                  }));
          test.accept(network);
        });
  }

  /** Leaves out the settings that the last release would refuse as unknown. */
  private static ServiceSpec asReleased(ServiceSpec service) {
    var settings = new LinkedHashMap<>(service.settings());
    settings.keySet().removeIf(it -> it.matches("relayer\\.(queue|sequencers\\..*)"));
    return new ServiceSpec(service.label(), service.program(), service.port(), settings);
  }

  private static void start(
      Setup setup,
      DevnetOptions options,
      Path data,
      UnaryOperator<ServiceSpec> change,
      Consumer<BankNetwork> test) {
    try (var kafka = new BankKafka(setup, data)) {
      var addresses = new ConcurrentHashMap<String, URI>();
      options
          .in(Hosting.PROCESSES_WITH_FAILPOINTS)
          .changeHost(host ->
              (service, ended) -> {
                addresses.put(service.label(), service.http());
                return host.start(kafka.connect(change.apply(service)), ended);
              });
      if (setup == Setup.REPLICATED) {
        try (var stores = new ReplicatedStores(data, kafka);
            var network = new BankNetwork(stores.carry(options), data, kafka, addresses)) {
          network.addReplicated(stores);
          test.accept(network);
        }
        return;
      }
      try (var postgres = new SinglePostgres(data);
          var network =
              new BankNetwork(
                  options.stores(kafka.with(postgres.createDatabase())), data, kafka, addresses)) {
        network.addSingleStores(postgres);
        test.accept(network);
      }
    }
  }

  private void addSingleStores(SinglePostgres server) {
    postgres = Optional.of(server);
    processes.put(POSTGRES, server::process);
    restarts.put(POSTGRES, server::restart);
    processes.put("kafka", kafka.cluster().brokers().getFirst()::handle);
  }

  /** {@code kafka} is the broker that leads the slot topic, and {@code postgres} is the primary. */
  private void addReplicated(ReplicatedStores stores) {
    replicated = Optional.of(stores);
    var topic = Topic.SLOT.topicName();
    processes.put("kafka", () -> kafka.cluster().leaderFirst(topic).getFirst().handle());
    processes.put("follower-kafka", () -> kafka.cluster().leaderFirst(topic).getLast().handle());
    Map.of(POSTGRES, PostgresCluster.PRIMARY, "standby", PostgresCluster.PRIMARY + 1)
        .forEach((name, server) -> {
          processes.put(name, () -> stores.postgres().process(server));
          restarts.put(name, () -> stores.postgres().restart(server));
        });
    operations.put(Injection.parse("ROLL kafka"), kafka.cluster()::roll);
    operations.put(Injection.parse("PROMOTE postgres"), stores.postgres()::failOver);
    stores
        .links()
        .forEach((name, link) ->
            operations.put(
                Injection.parse("SILENCE " + name), () -> link.forEach(TcpProxy::blackhole)));
  }

  /** Takes a backup, and offers the operation that restores it. */
  void backUpPostgres() {
    postgres.orElseThrow().backUp();
    operations.put(
        Injection.parse("RESTORE postgres"),
        () -> {
          try {
            restorePostgres();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private void restorePostgres() throws IOException {
    var page = "docs/operators/backup.md";
    var selector = Handbook.blocks(page, "sh").getLast();
    var services =
        labels.values().stream()
            .map(devnet().plan()::service)
            .filter(it -> selector.contains(it.program().programName()))
            .toList();
    services.forEach(devnet().services()::stop);
    postgres.orElseThrow().restore();
    new PostgresAdmin(devnet().infrastructure().stores().database())
        .inside(Handbook.blocks(page, "sql").getFirst());
    sleep(devnet().facts().slot());
    devnet().services().start(services);
  }

  /** Returns the lines in which a service has raised an alarm, or has rejected a block. */
  List<String> alarms() {
    return labels.values().stream()
        .flatMap(it -> contentOf(data.resolve("logs", it + ".log").toFile()).lines())
        .filter(it -> it.contains(" ERROR ") || it.contains(" rejected, "))
        .toList();
  }

  private void addService(String name, String label) {
    labels.put(name, label);
    processes.put(name, () -> service(label));
  }

  private void addSingle(Chains.RollupNode node) {
    var chain = node.rollup().chain();
    var letter = letterOf(chain);
    clients.put(chain, List.of(node.node().rpc()));
    addService("sequencer-" + letter, "sequencer-" + chain);
    links.put("sequencer-" + letter, () -> kafka.cluster().link("sequencer-" + chain));
    add("client-" + letter, node.node());
    devnet()
        .chains()
        .opChain(node.rollup())
        .ifPresent(op -> {
          add("op-node-" + letter, op.node().process());
          add("batcher-" + letter, op.batcher());
        });
  }

  private void addMembers(ConductedRollup rollup) {
    var members = rollup.cluster().members();
    clients.put(A, members.stream().map(it -> it.client().node().rpc()).toList());
    add("batcher-A", rollup.cluster().batcher());
    BiConsumer<String, IntFunction<ProcessHandle>> addRoles =
        (name, ofMember) -> {
          processes.put(name, () -> ofMember.apply(leader));
          processes.put("follower-" + name, () -> ofMember.apply((leader + 1) % members.size()));
        };
    addRoles.accept("sequencer-A", i -> service(rollup.sequencers().get(i).label()));
    links.put("sequencer-A", () -> kafka.cluster().link(rollup.sequencers().get(leader).label()));
    links.put("sequencers-A", () -> kafka.links(name -> name.startsWith("sequencer-" + A)));
    addRoles.accept("client-A", i -> members.get(i).client().node().handle());
    addRoles.accept("op-node-A", i -> members.get(i).node().process().handle());
    addRoles.accept("conductor-A", i -> members.get(i).conductor().handle());
  }

  private void add(String name, SupervisedProcess program) {
    programs.add(program);
    processes.put(name, program::handle);
  }

  private ProcessHandle service(String label) {
    return ServerProcess.find(data.resolve("processes", label + ".pid"), data)
        .orElseThrow(() -> new AssertionError(label + " does not run"))
        .handle();
  }

  static String letterOf(ChainId rollup) {
    return rollup.equals(A) ? "A" : "B";
  }

  List<OpChain> opChains() {
    return devnet().facts().rollups().stream()
        .flatMap(it -> devnet().chains().opChain(it).stream())
        .toList();
  }

  Path data() {
    return data;
  }

  /**
   * Names all processes but L1. Under op-conductor {@code client-A} is the leader's, and {@code
   * follower-client-A} is the next member's.
   */
  List<String> processes() {
    return List.copyOf(processes.keySet());
  }

  /**
   * Names the links to Kafka that a partition can cut. {@code slot-service} and {@code sequencer-A}
   * are those of the leaders, and {@code sequencers-A} are those of all members.
   */
  List<String> links() {
    return List.copyOf(links.keySet());
  }

  SlotReplicas slotReplicas() {
    return slotReplicas;
  }

  /** Returns whether the rollup holds its block until it knows the decision on its vote. */
  boolean waitsForDecisions(ChainId rollup) {
    var facts = devnet().facts();
    return facts.rollups().stream()
        .anyMatch(it -> it.chain().equals(rollup) && facts.clientOf(it) == RollupClient.OP_STACK);
  }

  /**
   * Returns whether the fault is only a planned restart under op-conductor, which stops no rollup.
   */
  boolean movesLeadFirst(BankFault fault) {
    return devnet().conducted().isPresent()
        && fault.injections().equals(List.of(Injection.parse("TERM sequencer-A")));
  }

  /** Lists the faults that this network offers beside signals. */
  List<Injection> operations() {
    return List.copyOf(operations.keySet());
  }

  /** Returns the own JSON-RPC of each of a rollup's execution clients. */
  List<URI> clientsOf(ChainId rollup) {
    return Objects.requireNonNull(clients.get(rollup));
  }

  @Override
  public MarketNetwork forMarket() {
    return new MarketNetwork(
        console().url(), ChainSetup.ON_ROLLUPS.mailbox(), Accounts.user(0).signingKey(), clients);
  }

  /** Checks the processes that {@code doctor} does not see. */
  void assertProgramsRespond() {
    slotReplicas.assertOneLeads();
    replicated.ifPresent(stores -> {
      assertThat(kafka.cluster().isInSync()).as("all brokers are in sync").isTrue();
      assertThat(stores.postgres().isInSync()).as("both standbys follow").isTrue();
    });
    assertThat(programs)
        .filteredOn(it -> !it.responds())
        .map(SupervisedProcess::rpc)
        .as("silent programs")
        .isEmpty();
    devnet()
        .conducted()
        .ifPresent(rollup -> {
          var members = rollup.cluster().members();
          var leaders = members.stream().filter(OpCluster.Member::isSequencing).toList();
          assertThat(leaders).as("members that make blocks").hasSize(1);
          assertThat(members).allMatch(OpCluster.Member::isHealthy, "healthy");
          assertThat(rollup.sequencers())
              .allMatch(it -> clientAt(it.http()).actuator().health("readiness").isUp(), "ready");
          leader = members.indexOf(leaders.getFirst());
        });
  }

  /**
   * Sends the signals now, and then lets a held decision go. Returns when the fault has ended: each
   * pause and partition is over, and each process that has ended is ready again.
   */
  void inject(BankFault fault) {
    // After the first signal Kafka may no longer say which broker leads.
    var families = new HashMap<Injection, List<ServerProcess>>();
    fault.injections().stream()
        .filter(it -> !operations.containsKey(it) && it.signal() != Signal.PARTITION)
        .forEach(it -> families.put(it, familyOf(it.process())));
    try (var threads = Executors.newCachedThreadPool()) {
      var ends =
          fault.injections().stream()
              .map(it -> CompletableFuture.runAsync(begin(it, families), threads))
              .toList();
      slotReplicas.release();
      ends.forEach(CompletableFuture::join);
    }
    if (families.keySet().stream().anyMatch(it -> it.signal() != Signal.STOP)) {
      programs.forEach(SupervisedProcess::awaitResponse);
      addresses.forEach(BankNetwork::awaitReady);
    }
  }

  /** Returns a process with its children, because Postgres has one for each connection. */
  private List<ServerProcess> familyOf(String name) {
    var main = Objects.requireNonNull(processes.get(name), name).get();
    return Stream.concat(Stream.of(main), main.children()).map(ServerProcess::new).toList();
  }

  /** Begins a fault, and returns the part of it that takes time. */
  private Runnable begin(Injection injection, Map<Injection, List<ServerProcess>> families) {
    if (injection.signal() == Signal.PARTITION) {
      var link = Objects.requireNonNull(links.get(injection.process()), injection.process()).get();
      link.forEach(TcpProxy::partition);
      return () -> {
        sleep(injection.pause());
        link.forEach(TcpProxy::heal);
      };
    }
    var family = families.get(injection);
    if (family == null) {
      return Objects.requireNonNull(operations.get(injection));
    }
    family.forEach(it -> it.signal(injection.signal().name()));
    return () -> finish(injection, family);
  }

  private void finish(Injection injection, List<ServerProcess> family) {
    if (injection.signal() == Signal.STOP) {
      sleep(injection.pause());
      family.forEach(it -> it.signal("CONT"));
    } else {
      family.forEach(ServerProcess::awaitEnd);
      restarts.getOrDefault(injection.process(), () -> {}).run();
      // A process that has just been killed may still take connections.
      Await.within(LIMIT)
          .until(() ->
              programs.stream().noneMatch(it -> it.handle().equals(family.getFirst().handle())));
    }
  }

  private static void awaitReady(String label, URI service) {
    var actuator = clientAt(service).actuator();
    Await.within(LIMIT)
        .alias(label + " is ready")
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(ApiException.class)
        .until(() -> actuator.health("readiness").isUp());
  }
}
