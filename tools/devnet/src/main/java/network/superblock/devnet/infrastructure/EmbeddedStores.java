package network.superblock.devnet.infrastructure;

import static java.util.concurrent.CompletableFuture.supplyAsync;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.Ports.Use;
import network.superblock.embedded.Port;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.embedded.kafka.KafkaProcess;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.ethereum.ChainId;

/** Runs the devnet's embedded Kafka broker and Postgres server. */
public final class EmbeddedStores {

  private final ShutdownSequence shutdown;
  private final KafkaOptions kafkaOptions;
  private final PostgresOptions postgresOptions;
  private final Port kafkaOfRollups;
  private final PostgresDatabase database;
  private Optional<TcpProxy> link = Optional.empty();
  private EmbeddedKafka kafka;
  private EmbeddedPostgres postgres;

  EmbeddedStores(
      Path data, Ports ports, Duration distance, ShutdownSequence shutdown, Executor threads) {
    this.shutdown = shutdown;
    var direct = KafkaOptions.keptIn(data.resolve("kafka")).on(ports.of(Use.KAFKA));
    this.kafkaOfRollups = distance.isZero() ? direct.port() : Port.findFree();
    this.kafkaOptions = distance.isZero() ? direct : withDelayedListener(direct, distance);
    this.postgresOptions =
        PostgresOptions.keptIn(data.resolve("postgres")).on(ports.of(Use.POSTGRES));

    var broker = supplyAsync(this::startKafka, threads);
    var server = supplyAsync(this::startPostgres, threads);
    this.kafka = broker.join();
    this.postgres = server.join();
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

  StoreAddresses addresses() {
    return new StoreAddresses(kafkaOptions.port().address(), kafkaOfRollups.address(), database);
  }

  /** Returns a future that completes with the reason if Kafka has a fatal error. */
  public CompletionStage<String> kafkaFailed() {
    return kafka.failed();
  }

  /** Moves the Kafka broker to a separate process while the test runs, so it can be killed. */
  public void withKafkaProcess(Consumer<SupervisedProcess> test) {
    withoutKafka(() -> {
      try (var process = KafkaProcess.of(kafkaOptions)) {
        process.start();
        test.accept(process);
      }
    });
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
   * Simulates an outage in which a rollup's sequencers can vote, but read no pre-commit and no
   * final decision. That record and all later ones are delayed until {@code meanwhile} returns;
   * aborts that lead to a retry do not start the outage. Needs a devnet with simulated Kafka
   * latency.
   */
  public void withoutDecisions(ChainId rollup, Runnable meanwhile) {
    link.orElseThrow()
        .holding("sequencer-" + rollup, FetchedDecisions::containsFinalDecision, meanwhile);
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
