package network.superblock.acceptance.crash;

import static java.util.stream.Collectors.toMap;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.crash.ProcessDevnet.FIRST_REPLICA;
import static network.superblock.acceptance.crash.ProcessDevnet.SECOND_REPLICA;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A part of the publisher, Kafka or Postgres goes away while an xT is under way and people pay on
 * both rollups. No block is late, receipts come all the same, no payment is lost, and the xT and a
 * later one become final.
 */
@WholeNetwork
@Tag("nightly")
@Timeout(300)
class OutageIT {

  private static final String BLOCK_STORE = "block-store-service";

  /** A payment that is made so long before the outage ends must have its receipt by then. */
  private static final Duration TO_RECEIPT = Duration.ofSeconds(4);

  /** How soon after its return the publisher must decide again. */
  private static final Duration TO_GO_ON = Duration.ofSeconds(10);

  enum Outage {
    PUBLISHER_PAUSED,
    PUBLISHER_KILLED,
    BLOCK_STORE_PAUSED,
    BLOCK_STORE_KILLED,
    KAFKA_PAUSED,
    KAFKA_KILLED,
    POSTGRES_PAUSED,
    POSTGRES_KILLED
  }

  private final ProcessDevnet network;
  private final List<BlockCount> blocks;
  private final List<Payer> payers = new ArrayList<>();
  private final List<XtRequest> xts = new ArrayList<>();
  private List<Payer> withoutReceipt = List.of();

  OutageIT(ProcessDevnet network) {
    this.network = network;
    this.blocks = network.countBlocks(A, B);
  }

  @BeforeEach
  void startPaying() {
    for (var chain : List.of(A, B)) {
      payers.add(Payer.start(network.demos().rollup(chain)));
    }
  }

  @AfterEach
  void stopPaying() {
    payers.forEach(Payer::close);
  }

  @ParameterizedTest
  @EnumSource
  void anOutageOfThirtySeconds(Outage outage) {
    survives(outage, Duration.ofSeconds(30));
  }

  private void survives(Outage outage, Duration length) {
    switch (outage) {
      case PUBLISHER_PAUSED -> pause(length, FIRST_REPLICA, SECOND_REPLICA);
      case PUBLISHER_KILLED -> kill(length, FIRST_REPLICA, SECOND_REPLICA);
      case BLOCK_STORE_PAUSED -> pause(length, BLOCK_STORE);
      case BLOCK_STORE_KILLED -> kill(length, BLOCK_STORE);
      case KAFKA_PAUSED -> pauseKafka(length);
      case KAFKA_KILLED -> killKafka(length);
      case POSTGRES_PAUSED -> pausePostgres(length);
      case POSTGRES_KILLED -> killPostgres(length);
    }

    assertThat(withoutReceipt).as("payers who got no receipt during the outage").isEmpty();
    blocks.forEach(BlockCount::assertOnTime);
    payers.forEach(Payer::requireAllInBlocks);
    for (var xt : xts) {
      network.finalized(xt.id());
    }
    xts.forEach(Audit.of(network)::requireAtomic);
  }

  private void pause(Duration length, String... services) {
    xts.add(network.submitPingPong());
    pause(length, Stream.of(services).map(network::process).toList());
  }

  private void pause(Duration length, List<ProcessHandle> processes) {
    network.signal("STOP", processes);
    try {
      waitOut(length);
    } finally {
      network.signal("CONT", processes);
    }
    commitsWithin(TO_GO_ON);
  }

  private void kill(Duration length, String... services) {
    xts.add(network.submitPingPong());
    Stream.of(services).forEach(network::kill);
    try {
      waitOut(length);
    } finally {
      network.restart(services);
    }
    commitsWithin(TO_GO_ON);
  }

  private void pauseKafka(Duration length) {
    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withKafkaProcess(kafka -> {
          commitsWithin(TestDevnet.LIMIT);
          xts.add(network.submitPingPong());
          pause(length, List.of(kafka.handle()));
        });
  }

  private void killKafka(Duration length) {
    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withKafkaProcess(kafka -> {
          commitsWithin(TestDevnet.LIMIT);
          xts.add(network.submitPingPong());
          kafka.kill();
          kafka.stop();
          waitOut(length);
        });
    commitsWithin(TO_GO_ON);
  }

  private void pausePostgres(Duration length) {
    xts.add(network.submitPingPong());
    pause(length, stopPostgres());
  }

  private void killPostgres(Duration length) {
    xts.add(network.submitPingPong());
    stopPostgres().forEach(ProcessHandle::destroyForcibly);
    network.devnet().infrastructure().ownStores().withoutPostgres(() -> waitOut(length));
    commitsWithin(TO_GO_ON);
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

  /** Lets the outage last, and notes who has no receipt at its end. */
  private void waitOut(Duration length) {
    TestDevnet.sleep(length.minus(TO_RECEIPT));
    var taken = payers.stream().collect(toMap(payer -> payer, Payer::taken));
    TestDevnet.sleep(TO_RECEIPT);
    withoutReceipt =
        taken.entrySet().stream()
            .filter(it -> !it.getKey().hasReceiptAfter(it.getValue()))
            .map(Map.Entry::getKey)
            .toList();
  }

  /** Submits a new xT. The limit includes the submission, which waits for the queue. */
  private void commitsWithin(Duration limit) {
    var began = System.nanoTime();
    var xt = network.signPingPong();
    xts.add(xt);
    network.submitWhenTheQueueIsBack(xt);
    var report = network.waitFor(xt.id(), COMMITTED);
    assertThat(Duration.ofNanos(System.nanoTime() - began))
        .as("the time to commit, with the events %s", report.timeline())
        .isLessThan(limit);
  }
}
