package network.superblock.service.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.XtId;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.SharedPostgres;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.r2dbc.repository.Query;
import org.springframework.data.r2dbc.repository.config.EnableR2dbcRepositories;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.repository.Repository;
import reactor.core.publisher.Mono;

/** The protocol's values and a reader's position come back from Postgres as they went in. */
@Timeout(120)
@Tag("acceptance")
class RepositoriesIT {

  private static final Hash32 HASH = Hash32.fromHex("ab".repeat(32));
  private static ConfigurableApplicationContext service;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableR2dbcRepositories(considerNestedRepositories = true)
  static class App {}

  record Sample(
      XtId id,
      SortedSet<ChainId> chains,
      List<Address> signers,
      @Nullable Slot slot,
      Instant at,
      @Nullable SuperblockStatus onL1,
      Hash32 l1Hash) {}

  record Part(Instant at, @Embedded(onEmpty = Embedded.OnEmpty.USE_EMPTY) Inner inner) {}

  record Inner(XtId id, @Nullable Slot slot) {}

  interface Samples extends Repository<Sample, XtId> {
    @Query("INSERT INTO sample SELECT * FROM jsonb_populate_recordset(NULL::sample, :rows)")
    Mono<Void> add(JsonRows rows);

    @Query("SELECT * FROM sample WHERE id = :id AND (:slot IS NULL OR slot = :slot)")
    Mono<Sample> find(XtId id, @Nullable Slot slot);

    @Query("SELECT * FROM sample WHERE on_l1 = :status")
    Mono<Inner> withStatus(@Nullable SuperblockStatus status);

    @Query("SELECT * FROM sample")
    Mono<Part> part();
  }

  @BeforeAll
  static void start() {
    var database = SharedPostgres.databaseOf(RepositoriesIT.class);
    service =
        start(
            Map.of(
                PostgresSettings.URL,
                database.url(),
                "superblock.postgres.username",
                database.user(),
                "superblock.postgres.password",
                database.password()),
            _ -> {});
    service.getBean(DependencyMonitor.class).opened().toCompletableFuture().join();
  }

  /** Starts a service that has only a database. */
  static ConfigurableApplicationContext start(
      Map<String, String> postgres,
      ApplicationContextInitializer<GenericApplicationContext> beans) {
    var settings = new TreeMap<>(postgres);
    settings.put("superblock.security.profile", "devnet");
    settings.put("server.address", "127.0.0.1");
    settings.put("server.port", "0");
    return ServiceApplication.start(App.class, "repositories-test", settings, beans);
  }

  @AfterAll
  static void stop() {
    service.close();
  }

  @Test
  void rowsKeepTheirValues() {
    var samples = service.getBean(Samples.class);
    var status = new SuperblockStatus.Reorged(new SuperblockNumber(3), HASH);
    var sample =
        new Sample(
            new XtId(HASH),
            new TreeSet<>(List.of(new ChainId(1), new ChainId(Long.MAX_VALUE))),
            List.of(Address.fromHex("5c".repeat(20))),
            null,
            Instant.parse("2026-01-01T00:00:00.123Z"),
            status,
            HASH);

    samples.add(new JsonRows(List.of(sample))).block();

    assertThat(samples.find(sample.id(), null).block()).isEqualTo(sample);
    assertThat(samples.find(sample.id(), new Slot(1)).block()).isNull();
    assertThat(samples.withStatus(status).block()).isEqualTo(new Inner(sample.id(), null));
    assertThat(samples.withStatus(null).block()).isNull();
    assertThat(samples.part().block())
        .isEqualTo(new Part(sample.at(), new Inner(sample.id(), null)));
  }

  @Test
  void aTakeoverFindsThePositionAndEndsTheEarlierLease() {
    var positions = service.getBean(TopicPositions.class);
    var first = positions.takeOver("test").blockOptional().orElseThrow();
    assertThat(first.position()).isEqualTo(LogPosition.START);
    var position =
        new LogPosition(
            new SlotLogPosition(7, Optional.of(new Leader(new Term(2), "a")), 9),
            new InputOffsets(new TreeMap<>(Map.of("sbcp.block-0", 4L))));
    positions.save(first, position).block();

    var second = positions.takeOver("test").blockOptional().orElseThrow();

    assertThat(second.position()).isEqualTo(position);
    assertThatThrownBy(positions.save(first, LogPosition.START)::block)
        .isInstanceOf(DeposedException.class);
    assertThatThrownBy(positions.lock(first)::block).isInstanceOf(DeposedException.class);
    assertThat(positions.lock(second).block()).isEqualTo(position);
  }
}
