package network.superblock.devnet.crash;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.superblock.embedded.Polling;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A part of the publisher, Kafka or Postgres goes away while an xT is under way and people pay on
 * both rollups. Their blocks and receipts come all the same, no payment is lost, the xT is all or
 * nothing, and xTs go on afterwards.
 */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class OutageTest {

  private static final String LEADER = "slot-service";
  private static final String REPLICA = "slot-service-second";
  private static final String BLOCK_STORE = "block-store-service";

  private static final Duration MOMENT = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofSeconds(30);

  /** A payment that is made so long before the outage ends must have its receipt by then. */
  private static final Duration TO_RECEIPT = Duration.ofSeconds(4);

  /** How soon after its return the publisher must decide again. */
  private static final Duration TO_GO_ON = Duration.ofSeconds(10);

  private final CrashNetwork network;
  private final List<Payer> payers = new ArrayList<>();
  private final List<XtRequest> underWay = new ArrayList<>();
  private List<BlockCount> duringOutage = List.of();
  private List<Payer> withoutReceipt = List.of();

  OutageTest(CrashNetwork network) {
    this.network = network;
  }

  @BeforeEach
  void startPayingAndAnXt() {
    for (var chain : List.of(CrashNetwork.A, CrashNetwork.B)) {
      payers.add(Payer.start(network.demos().rollup(chain)));
    }
    startAnXt();
  }

  @AfterEach
  void stopPaying() {
    payers.forEach(Payer::close);
  }

  @Test
  void thePublisherStandsStillForAMoment() {
    pause(processes(LEADER, REPLICA), MOMENT);
    assertSurvived(MOMENT, CrashNetwork.LIMIT);
  }

  @Test
  void kafkaIsAwayForAMoment() {
    network.devnet().infrastructure().withoutKafka(() -> countBlocksFor(MOMENT));
    assertSurvived(MOMENT, CrashNetwork.LIMIT);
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
      startAnXt();
      pause(List.of(kafka), LONG);
      assertSurvivedOnTime();
    });
  }

  @Test
  @EachRow
  void kafkaIsKilled() {
    network.withKafkaProcess(kafka -> {
      startAnXt();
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
    network.kill(service);
    countBlocksFor(LONG);
    network.devnet().restart(service);
  }

  private void countBlocksFor(Duration duration) {
    var before =
        network.devnet().endpoints().sequencers().values().stream().map(BlockCount::of).toList();
    var began = System.nanoTime();
    letPass(duration.minus(TO_RECEIPT));
    var taken = payers.stream().collect(toMap(payer -> payer, Payer::taken));
    letPass(TO_RECEIPT);
    // A busy machine may hold a rollup up, so a short outage lasts until both have caught up.
    if (duration.equals(MOMENT)) {
      await("a block each second, and receipts")
          .atMost(MOMENT)
          .until(() -> haveCaughtUp(before, began) && haveReceipts(taken));
    }
    duringOutage = before.stream().map(BlockCount::since).toList();
    withoutReceipt =
        payers.stream()
            .filter(payer -> !payer.hasReceiptAfter(requireNonNull(taken.get(payer))))
            .toList();
  }

  private static boolean haveCaughtUp(List<BlockCount> before, long began) {
    var seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
    return before.stream().allMatch(blocks -> blocks.since().all() >= seconds - 1);
  }

  private static boolean haveReceipts(Map<Payer, Integer> taken) {
    return taken.entrySet().stream().allMatch(it -> it.getKey().hasReceiptAfter(it.getValue()));
  }

  private static void letPass(Duration duration) {
    await().pollDelay(duration).atMost(duration.plus(CrashNetwork.LIMIT)).until(() -> true);
  }

  /** Submits an xT once another one has shown that the network works. */
  private void startAnXt() {
    awaitACommit(CrashNetwork.LIMIT);
    var xt = network.signPingPong();
    network.submit(xt);
    underWay.add(xt);
  }

  private void assertSurvivedOnTime() {
    assertSurvived(LONG, TO_GO_ON);
    assertThat(duringOutage).allMatch(blocks -> blocks.late() == 0, "on time");
  }

  private void assertSurvived(Duration outage, Duration toGoOn) {
    // A late block is made up, so only a rollup that falls behind by a whole block fails here.
    assertThat(duringOutage)
        .isNotEmpty()
        .allMatch(blocks -> blocks.all() >= outage.toSeconds() - 1, "a block each second");
    assertThat(withoutReceipt).as("payers who got no receipt during the outage").isEmpty();
    awaitACommit(toGoOn);
    payers.forEach(Payer::requireAllInBlocks);
    for (var xt : underWay) {
      var _ = network.endsFinalized(xt.id());
    }
    underWay.forEach(Audit.of(network)::requireAtomic);
  }

  /** The limit includes the submission, which waits for the queue. */
  private void awaitACommit(Duration limit) {
    await("xTs go on")
        .atMost(limit)
        .until(() -> {
          var xt = network.submit(network.signPingPong());
          // On a busy machine an xT may use up its attempts. Then the next one must commit.
          Polling.until(limit, () -> network.isCommitted(xt) || network.hasEnded(xt));
          return network.isCommitted(xt);
        });
  }
}
