package network.superblock.devnet.ground;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import network.superblock.devnet.ground.Chains.RollupNode;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;

/** Kafka, Postgres, L1 and the rollups' nodes, all with their data kept in one directory. */
public final class Ground {

  private static final String DATABASE = "superblock";

  private final Parts parts;
  private final Start start;
  private EmbeddedKafka kafka;
  private EmbeddedPostgres postgres;

  private record Parts(
      EmbeddedKafka kafka, EmbeddedPostgres postgres, Chains chains, List<RollupNode> rollups) {}

  private Ground(Parts parts, Start start) {
    this.parts = parts;
    this.start = start;
    this.kafka = parts.kafka();
    this.postgres = parts.postgres();
  }

  /**
   * Starts everything, several parts at a time, and sets the chains up where they are new.
   *
   * @param distance how long data takes between Kafka and the rollups, one way
   * @param closing stops what was started, whether or not all of it was
   * @throws StartFailedException if a part does not start
   */
  public static Ground start(
      Path data,
      NetworkFacts facts,
      Ports ports,
      Duration l1Interval,
      Duration distance,
      Closing closing) {
    var detour =
        distance.isZero()
            ? Optional.<KafkaOptions.Detour>empty()
            : Optional.of(detour(distance, closing));
    var start = new Start(data, facts, ports, l1Interval, detour, closing);
    return new Ground(start.run(), start);
  }

  private static KafkaOptions.Detour detour(Duration distance, Closing closing) {
    var detour = new KafkaOptions.Detour(Port.findFree(), Port.findFree());
    try {
      closing.add("way to Kafka", LongWay.open(detour.entrance(), detour.port(), distance));
      return detour;
    } catch (IOException e) {
      throw new StartFailedException("cannot open the delayed link to Kafka: " + e.getMessage(), e);
    }
  }

  public String kafka() {
    return parts.kafka().bootstrapServers();
  }

  /** Where the rollups' sequencers reach Kafka. */
  public String kafkaOfRollups() {
    return start
        .detour()
        .map(detour -> "127.0.0.1:" + detour.entrance().number())
        .orElseGet(this::kafka);
  }

  /** Completes with the reason when Kafka can go on no more. */
  public CompletionStage<String> kafkaFailed() {
    return parts.kafka().failed();
  }

  /** Kafka is away, in good order, while {@code meanwhile} runs; it comes back with all it had. */
  public void withoutKafka(Runnable meanwhile) {
    kafka.close();
    try {
      meanwhile.run();
    } finally {
      kafka = start.kafka();
    }
  }

  public PostgresDatabase database() {
    return postgres.database(DATABASE);
  }

  /** The same for Postgres. */
  public void withoutPostgres(Runnable meanwhile) {
    postgres.close();
    try {
      meanwhile.run();
    } finally {
      postgres = start.postgres();
    }
  }

  public Chains chains() {
    return parts.chains();
  }

  /** Those that the network started with. */
  public List<RollupNode> rollups() {
    return parts.rollups();
  }

  private record Start(
      Path data,
      NetworkFacts facts,
      Ports ports,
      Duration l1Interval,
      Optional<KafkaOptions.Detour> detour,
      Closing closing) {

    Parts run() {
      try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        // Kafka and Postgres need seconds, the chains the node's answers: side by side.
        var kafka = threads.submit(this::kafka);
        var postgres = threads.submit(this::postgres);
        var chains = threads.submit(this::chains);
        // Whatever fails, all have ended before what was started is closed.
        var failures = new ArrayList<Throwable>();
        for (var part : List.of(kafka, postgres, chains)) await(part, failures);
        if (!failures.isEmpty()) throw failed(failures);
        var nodes = chains.resultNow();
        return new Parts(kafka.resultNow(), postgres.resultNow(), nodes.chains(), nodes.rollups());
      }
    }

    private record Nodes(Chains chains, List<RollupNode> rollups) {}

    EmbeddedKafka kafka() {
      var direct = KafkaOptions.keptIn(data.resolve("kafka")).on(ports.kafka());
      var options = detour.map(direct::with).orElse(direct);
      return closing.add("Kafka", Starting.named("Kafka", () -> EmbeddedKafka.start(options)));
    }

    EmbeddedPostgres postgres() {
      var options = PostgresOptions.keptIn(data.resolve("postgres")).on(ports.postgres());
      var server =
          closing.add(
              "Postgres", Starting.named("Postgres", () -> EmbeddedPostgres.start(options)));
      server.createDatabase(DATABASE);
      return server;
    }

    private Nodes chains() {
      var chains = Chains.start(data, facts, ports.l1(), l1Interval, closing);
      var sequencers = new LinkedHashMap<RollupNode, URI>();
      for (var i = 0; i < facts.chains(); i++) {
        var rollup = chains.startRollup(Rollup.number(i), ports.rollups().get(i));
        sequencers.put(rollup, ports.sequencers().get(i).http());
      }
      chains.register(sequencers);
      return new Nodes(chains, List.copyOf(sequencers.keySet()));
    }

    private static void await(Future<?> part, List<Throwable> failures) {
      try {
        part.get();
      } catch (ExecutionException e) {
        failures.add(e.getCause());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        failures.add(e);
      }
    }

    private static StartFailedException failed(List<Throwable> failures) {
      var first = failures.getFirst();
      var failure = new StartFailedException(String.valueOf(first.getMessage()), first);
      failures.stream().skip(1).forEach(failure::addSuppressed);
      return failure;
    }
  }
}
