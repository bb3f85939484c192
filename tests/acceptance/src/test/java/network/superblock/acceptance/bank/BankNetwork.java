package network.superblock.acceptance.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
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
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.Handbook;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.bank.BankFault.Signal;
import network.superblock.acceptance.bank.BankFault.Strike;
import network.superblock.devnet.ConductedRollup;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.infrastructure.Chains;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.ServerProcess;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.opstack.OpCluster;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.embedded.postgres.EmbeddedPostgres;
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
  private final SortedMap<String, Supplier<ProcessHandle>> processes = new TreeMap<>();
  private final List<SupervisedProcess> programs = new ArrayList<>();
  private final SortedMap<ChainId, List<URI>> clients = new TreeMap<>();

  private final SortedMap<String, String> labels = new TreeMap<>();
  private final Map<Strike, Runnable> operations = new LinkedHashMap<>();

  /** These processes have no supervisor. */
  private final Map<String, Runnable> restarts = new HashMap<>();

  private Optional<ReplicatedStores> replicated = Optional.empty();

  /** The member that led when the network was last seen whole. */
  private int leader;

  private BankNetwork(DevnetOptions options, Path data) {
    super(options);
    this.data = data;
    Stream.of(
            "slot-service",
            "xt-queue-service",
            "block-store-service",
            "superblock-service",
            "relayer-service",
            "console")
        .forEach(label -> addService(label, label));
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

  /** Runs a test on a new network, or skips it if the setup's programs are missing. */
  static void run(Setup setup, Path data, Consumer<BankNetwork> test) {
    assumeTrue(
        setup == Setup.GETH ? Geth.isInstalled() : OpPrograms.ofThisProcess().areInstalled(),
        "see CONTRIBUTING.md for geth and the OP Stack");
    var options = options(data).in(Hosting.PROCESSES_WITH_FAILPOINTS).client(RollupClient.OP_STACK);
    switch (setup) {
      case GETH -> onOwnStores(options.client(RollupClient.GETH), data, test);
      case OP_STACK -> onOwnStores(options, data, test);
      case CONDUCTOR -> onOwnStores(options.underConductor(), data, test);
      case REPLICATED -> {
        try (var stores = new ReplicatedStores(data);
            var network = new BankNetwork(stores.carry(options), data)) {
          network.addReplicated(stores);
          test.accept(network);
        }
      }
    }
  }

  /**
   * Runs a test on services that another checkout has built. The network's operations upgrade them.
   */
  static void runFrom(Path checkout, Path data, Consumer<BankNetwork> test) {
    var started = new HashSet<String>();
    var options =
        options(data)
            .in(Hosting.PROCESSES_WITH_FAILPOINTS)
            .client(RollupClient.OP_STACK, RollupClient.GETH)
            .changeHost(host ->
                (service, ended) ->
                    host.start(
                        started.add(service.label()) ? service.builtIn(checkout) : service, ended));
    onOwnStores(
        options,
        data,
        network -> {
          network.labels.forEach((name, label) ->
              network.operations.put(
                  Strike.parse("UPGRADE " + name),
                  () -> {
                    network.devnet().stop(label);
                    network.devnet().restart(label);
                  }));
          test.accept(network);
        });
  }

  private static void onOwnStores(DevnetOptions options, Path data, Consumer<BankNetwork> test) {
    try (var network = new BankNetwork(options, data)) {
      var stores = network.devnet().infrastructure().ownStores();
      network.processes.put(
          POSTGRES,
          () -> EmbeddedPostgres.processIn(data.resolve(POSTGRES)).orElseThrow().handle());
      network.restarts.put(POSTGRES, () -> stores.withoutPostgres(() -> {}));
      stores.withKafkaProcess(kafka -> {
        network.add("kafka", kafka);
        test.accept(network);
      });
    }
  }

  /** {@code kafka} is the broker that leads the slot topic, and {@code postgres} is the primary. */
  private void addReplicated(ReplicatedStores stores) {
    replicated = Optional.of(stores);
    var topic = Topic.SLOT.topicName();
    processes.put("kafka", () -> stores.kafka().leaderFirst(topic).getFirst().handle());
    processes.put("follower-kafka", () -> stores.kafka().leaderFirst(topic).getLast().handle());
    Map.of(POSTGRES, PostgresCluster.PRIMARY, "standby", PostgresCluster.PRIMARY + 1)
        .forEach((name, server) -> {
          processes.put(name, () -> stores.postgres().process(server));
          restarts.put(name, () -> stores.postgres().restart(server));
        });
    operations.put(Strike.parse("ROLL kafka"), stores.kafka()::roll);
    operations.put(Strike.parse("PROMOTE postgres"), stores.postgres()::failOver);
    stores
        .links()
        .forEach((name, link) ->
            operations.put(Strike.parse("SILENCE " + name), () -> link.forEach(TcpProxy::silence)));
  }

  /** Takes a backup, and offers the operation that restores it. */
  void backUpPostgres() {
    devnet().infrastructure().ownStores().backUpPostgres(data.resolve("backup"));
    operations.put(
        Strike.parse("RESTORE postgres"),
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
    var tables = data.resolve(POSTGRES, "data");
    devnet()
        .infrastructure()
        .ownStores()
        .withoutPostgres(() -> {
          DataDirectory.delete(tables);
          assertThat(data.resolve("backup", "data").toFile().renameTo(tables.toFile())).isTrue();
        });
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

  /** Says whether the fault is only a planned restart under op-conductor, which stops no rollup. */
  boolean movesLeadFirst(BankFault fault) {
    return devnet().conducted().isPresent()
        && fault.strikes().equals(List.of(Strike.parse("TERM sequencer-A")));
  }

  /** Lists the strikes that this network offers beside signals. */
  List<Strike> operations() {
    return List.copyOf(operations.keySet());
  }

  /** Returns the own JSON-RPC of each of a rollup's execution clients. */
  List<URI> clientsOf(ChainId rollup) {
    return Objects.requireNonNull(clients.get(rollup));
  }

  URI leadingClientOf(ChainId rollup) {
    return clientsOf(rollup).get(rollup.equals(A) ? leader : 0);
  }

  @Override
  public MarketNetwork forMarket() {
    return new MarketNetwork(
        console().url(), ChainSetup.ON_ROLLUPS.mailbox(), Accounts.user(0).signingKey(), clients);
  }

  /** Checks the processes that {@code doctor} does not see. */
  void assertProgramsAnswer() {
    replicated.ifPresent(stores -> {
      assertThat(stores.kafka().isInSync()).as("all brokers are in sync").isTrue();
      assertThat(stores.postgres().isInSync()).as("both standbys follow").isTrue();
    });
    assertThat(programs)
        .filteredOn(it -> !it.answers())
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
   * Holds the publisher before it writes its next decision, until {@link #strike} has sent its
   * signals.
   */
  void holdNextDecision() {
    try {
      Files.move(
          Files.writeString(failpoint(".new"), "pause"),
          failpoint(""),
          StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Await.within(LIMIT)
        .alias("a decision")
        .pollInterval(Duration.ofMillis(5))
        .until(() -> Files.exists(failpoint(".reached")));
  }

  private Path failpoint(String suffix) {
    return data.resolve("failpoints", "slot-service", "slot.decided.Decided" + suffix);
  }

  /** Sends the signals now. Returns when each process has ended, or runs on after its pause. */
  Incident strike(BankFault fault) {
    // After the first signal Kafka may no longer say which broker leads.
    var targets = new HashMap<Strike, ProcessHandle>();
    fault.strikes().stream()
        .filter(it -> !operations.containsKey(it))
        .forEach(it ->
            targets.put(
                it, Objects.requireNonNull(processes.get(it.process()), it.process()).get()));
    var began = Instant.now();
    var silences = new ArrayList<CompletableFuture<Instant>>();
    var ends = new ArrayList<CompletableFuture<Instant>>();
    try (var threads = Executors.newCachedThreadPool()) {
      for (var strike : fault.strikes()) {
        var main = targets.get(strike);
        if (main == null) {
          var operation = Objects.requireNonNull(operations.get(strike), strike.toString());
          ends.add(CompletableFuture.runAsync(operation, threads).thenApply(_ -> Instant.now()));
          continue;
        }
        // Postgres has a child for each connection.
        var family =
            Stream.concat(Stream.of(main), main.children()).map(ServerProcess::new).toList();
        family.forEach(it -> it.signal(strike.signal().name()));
        var end = CompletableFuture.supplyAsync(() -> finish(strike, family), threads);
        ends.add(end);
        // After SIGTERM a process works on for a while.
        if (strike.silencesPublisher() && strike.signal() == Signal.TERM) {
          silences.add(end);
        }
      }
      var sent = Instant.now();
      Files.deleteIfExists(failpoint(".reached"));
      ends.forEach(CompletableFuture::join);
      return new Incident(
          fault,
          began,
          silences.stream().map(CompletableFuture::join).min(Instant::compareTo).orElse(sent));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Instant finish(Strike strike, List<ServerProcess> family) {
    if (strike.signal() == Signal.STOP) {
      sleep(strike.pause());
      family.forEach(it -> it.signal("CONT"));
    } else {
      family.forEach(ServerProcess::awaitEnd);
      restarts.getOrDefault(strike.process(), () -> {}).run();
    }
    return Instant.now();
  }
}
