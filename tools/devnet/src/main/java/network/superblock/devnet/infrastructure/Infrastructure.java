package network.superblock.devnet.infrastructure;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.Ports.Use;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;

/** Runs Kafka, Postgres and the chains, with their data in one directory. */
public final class Infrastructure {
  private final ShutdownSequence shutdown;
  private final KafkaOptions kafkaOptions;
  private final PostgresOptions postgresOptions;
  private final Port kafkaOfRollups;
  private final PostgresDatabase database;
  private final Chains chains;
  private Optional<TcpProxy> link = Optional.empty();
  private EmbeddedKafka kafka;
  private EmbeddedPostgres postgres;

  /**
   * Starts all parts side by side.
   *
   * @param l1 describes L1, which gets its directory and port here
   * @param l1Confs how many blocks deep the OP rollups keep their L1 origins
   * @param distance how long data takes between Kafka and the rollups, one way
   * @throws StartFailedException if a part does not start; {@code shutdown} then holds the others
   */
  public Infrastructure(
      Path data,
      NetworkFacts facts,
      Ports ports,
      NodeOptions l1,
      int l1Confs,
      Duration distance,
      ShutdownSequence shutdown) {
    this.shutdown = shutdown;
    var direct = KafkaOptions.keptIn(data.resolve("kafka")).on(ports.of(Use.KAFKA));
    this.kafkaOfRollups = distance.isZero() ? direct.port() : Port.findFree();
    this.kafkaOptions = distance.isZero() ? direct : withDelayedListener(direct, distance);
    this.postgresOptions =
        PostgresOptions.keptIn(data.resolve("postgres")).on(ports.of(Use.POSTGRES));
    // Closing the executor waits for all three starts, even if one fails. Virtual threads could
    // deadlock here, because one that initializes a class keeps its carrier while it waits.
    try (var threads = Executors.newCachedThreadPool()) {
      var broker = supplyAsync(this::startKafka, threads);
      var server = supplyAsync(this::startPostgres, threads);
      var nodes = supplyAsync(() -> new Chains(data, facts, ports, l1, l1Confs, shutdown), threads);
      this.kafka = broker.join();
      this.postgres = server.join();
      this.chains = nodes.join();
    } catch (CompletionException e) {
      throw new StartFailedException(String.valueOf(requireNonNull(e.getCause()).getMessage()), e);
    }
    this.database = postgres.createDatabase("superblock");
  }

  private KafkaOptions withDelayedListener(KafkaOptions options, Duration distance) {
    var hidden = Port.findFree();
    link =
        Optional.of(
            shutdown.add("delay proxy", new TcpProxy(kafkaOfRollups, List.of(hidden), distance)));
    var controller = Port.findFree().address();
    var listeners = "CONTROLLER://" + controller + ",PLAINTEXT://" + options.port().address();
    return options.with(
        Map.of(
            "controller.quorum.voters", "1@" + controller,
            "listeners", listeners + ",FAR://" + hidden.address(),
            "advertised.listeners", listeners + ",FAR://" + kafkaOfRollups.address(),
            "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,FAR:PLAINTEXT"));
  }

  private EmbeddedKafka startKafka() {
    return shutdown.start("Kafka", () -> EmbeddedKafka.start(kafkaOptions));
  }

  private EmbeddedPostgres startPostgres() {
    return shutdown.start("Postgres", () -> EmbeddedPostgres.start(postgresOptions));
  }

  /** Returns the address at which the sequencers reach Kafka. */
  public String kafkaOfRollups() {
    return kafkaOfRollups.address();
  }

  /** Completes with the reason if Kafka meets a fatal fault. */
  public CompletionStage<String> kafkaFailed() {
    return kafka.failed();
  }

  public PostgresDatabase database() {
    return database;
  }

  public Chains chains() {
    return chains;
  }

  /** Stops Kafka while {@code meanwhile} runs. Its data stays. */
  public void withoutKafka(Runnable meanwhile) {
    kafka.close();
    try {
      meanwhile.run();
    } finally {
      kafka = shutdown.replace(kafka, EmbeddedKafka.start(kafkaOptions));
    }
  }

  /**
   * Cuts the sequencers off from the slot topic at the next final decision, until {@code meanwhile}
   * has run. They still read that a seal or the timer has ended an attempt, and their votes still
   * arrive. The network must have a distance.
   */
  public void withoutDecisions(Runnable meanwhile) {
    link.orElseThrow().holding(FetchedDecisions::holdFinalOne, meanwhile);
  }

  /** Stops Postgres while {@code meanwhile} runs. Its data stays. */
  public void withoutPostgres(Runnable meanwhile) {
    postgres.close();
    try {
      meanwhile.run();
    } finally {
      postgres = shutdown.replace(postgres, EmbeddedPostgres.start(postgresOptions));
    }
  }
}
