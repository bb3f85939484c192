package network.superblock.devnet.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.superblock.embedded.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A part of the publisher, Kafka or Postgres is away while people pay on both rollups. Their blocks
 * come all the same, no payment is lost, and xTs go on afterwards.
 */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class OutageTest {

  private static final String LEADER = "slot-service";
  private static final String REPLICA = "slot-service-second";
  private static final String BLOCK_STORE = "block-store-service";

  private static final Duration MOMENT = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofSeconds(30);

  /** How soon after its return the publisher must decide again. */
  private static final Duration TO_GO_ON = Duration.ofSeconds(10);

  private final CrashNetwork network;
  private final List<Payer> payers = new ArrayList<>();
  private List<BlockCount> duringOutage = List.of();

  OutageTest(CrashNetwork network) {
    this.network = network;
  }

  @BeforeEach
  void startPaying() {
    for (var chain : List.of(CrashNetwork.A, CrashNetwork.B))
      payers.add(Payer.start(network.demos().rollup(chain)));
    network.commitAnXt();
  }

  @AfterEach
  void stopPaying() {
    payers.forEach(Payer::close);
  }

  @Test
  void thePublisherStandsStillForAMoment() {
    pause(processes(LEADER, REPLICA), MOMENT);
    assertSurvived(CrashNetwork.LIMIT);
  }

  @Test
  void kafkaIsAwayForAMoment() {
    network.devnet().infrastructure().withoutKafka(() -> countBlocksFor(MOMENT));
    assertSurvived(CrashNetwork.LIMIT);
  }

  @Test
  @EachRow
  void thePublisherStandsStill() {
    pause(processes(LEADER, REPLICA), LONG);
    assertSurvivedOnTime();
  }

  @Test
  @EachRow
  void thePublisherIsKilled() {
    network.signal("STOP", REPLICA);
    kill(LEADER);
    network.signal("CONT", REPLICA);
    assertSurvivedOnTime();
  }

  @Test
  @EachRow
  void theBlockStoreStandsStill() {
    pause(processes(BLOCK_STORE), LONG);
    assertSurvivedOnTime();
  }

  @Test
  @EachRow
  void theBlockStoreIsKilled() {
    kill(BLOCK_STORE);
    assertSurvivedOnTime();
  }

  @Test
  @EachRow
  void kafkaStandsStill() {
    network.withKafkaProcess(kafka -> {
      network.commitAnXt();
      pause(List.of(kafka), LONG);
      assertSurvivedOnTime();
    });
  }

  @Test
  @EachRow
  void kafkaIsKilled() {
    network.withKafkaProcess(kafka -> {
      network.commitAnXt();
      kafka.destroyForcibly();
      countBlocksFor(LONG);
    });
    assertSurvivedOnTime();
  }

  @Test
  @EachRow
  void postgresStandsStill() {
    pause(stopPostgres(), LONG);
    assertSurvivedOnTime();
  }

  @Test
  @EachRow
  void postgresIsKilled() {
    stopPostgres().forEach(ProcessHandle::destroyForcibly);
    network.devnet().infrastructure().withoutPostgres(() -> countBlocksFor(LONG));
    assertSurvivedOnTime();
  }

  /**
   * Stops the server first, so that it starts no child behind our back, and lists all its
   * processes.
   */
  private List<ProcessHandle> stopPostgres() {
    var server = network.postgres();
    network.signal("STOP", List.of(server));
    return Stream.concat(server.children(), Stream.of(server)).toList();
  }

  private List<ProcessHandle> processes(String... services) {
    return Stream.of(services).map(network::process).toList();
  }

  private void pause(List<ProcessHandle> processes, Duration duration) {
    network.signal("STOP", processes);
    try {
      countBlocksFor(duration);
    } finally {
      network.signal("CONT", processes);
    }
  }

  private void kill(String service) {
    network.process(service).destroyForcibly();
    network.devnet().stop(service);
    countBlocksFor(LONG);
    network.devnet().restart(service);
  }

  private void countBlocksFor(Duration duration) {
    var before =
        network.devnet().endpoints().sequencers().values().stream().map(BlockCount::of).toList();
    await().pollDelay(duration).atMost(duration.multipliedBy(2)).until(() -> true);
    duringOutage = before.stream().map(BlockCount::since).toList();
  }

  private void assertSurvivedOnTime() {
    assertSurvived(TO_GO_ON);
    assertThat(duringOutage)
        .allMatch(blocks -> blocks.all() >= LONG.toSeconds() - 1 && blocks.late() == 0, "on time");
  }

  private void assertSurvived(Duration toGoOn) {
    assertThat(duringOutage).isNotEmpty().allMatch(blocks -> blocks.all() >= 2, "blocks go on");
    // The limit includes the submission, which waits for the queue.
    await("xTs go on")
        .atMost(toGoOn)
        .until(() -> {
          var xt = network.submit(network.signPingPong());
          return Polling.until(toGoOn, () -> network.isCommitted(xt));
        });
    payers.forEach(Payer::requireAllInBlocks);
    var _ = Audit.of(network);
  }
}
