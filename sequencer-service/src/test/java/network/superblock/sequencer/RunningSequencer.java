package network.superblock.sequencer;

import static java.time.temporal.ChronoUnit.SECONDS;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.client.SequencerApi;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.messages.Sender;
import network.superblock.service.clock.ManualClock;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A sequencer as its users see it.
 *
 * @param end stops it
 */
record RunningSequencer(RunningService service, Runnable end) implements AutoCloseable {

  static final Address SLASHER = Address.fromHex("5a".repeat(20));

  /** Starts the rollup's sequencer in this JVM, on the network's clock. */
  static RunningSequencer start(TestNetwork network, TestRollup rollup) {
    return start(network, rollup, Map.of());
  }

  static RunningSequencer start(TestNetwork network, TestRollup rollup, Map<String, ?> different) {
    var context = prepare(network, rollup).setAll(different).start();
    return new RunningSequencer(RunningService.of(context), context::close);
  }

  static ServiceBuilder prepare(TestNetwork network, TestRollup rollup) {
    return network
        .service(SequencerServiceApplication.class, new Sender.Sequencer(rollup.chain()))
        .setAll(rollup.settings())
        // This limit runs in real time, and a busy machine must not look like a failed client.
        .set("superblock.sequencer.node-timeout", TIMEOUT)
        // No service listens there. The tests of whole networks cover calls to the publisher.
        .set("superblock.sequencer.publisher", "http://127.0.0.1:1")
        .set("superblock.sequencer.preconfirmation.slasher", SLASHER);
  }

  URI base() {
    return service.base();
  }

  RunningSequencer awaitReady() {
    service.awaitReady();
    return this;
  }

  /** Waits until it can take an xT. */
  void awaitInSync() {
    eventually()
        .untilAsserted(() -> {
          var report = report();
          assertThat(report.state()).as("%s", report).isEqualTo("BUILDING_FREE");
          assertThat(report.outOfSync()).isEmpty();
          assertThat(report.blocksWithheld()).isZero();
        });
  }

  void awaitState(String state) {
    eventually().until(() -> report().state(), state::equals);
  }

  /**
   * Moves the clock from block to block. It stands still until each block is the head, so this
   * fails if a block waits for any timer.
   */
  void makeBlocks(ManualClock clock, int count) {
    awaitHead(clock);
    for (var i = 0; i < count; i++) {
      clock.set(clock.instant().truncatedTo(SECONDS).plusSeconds(1));
      awaitHead(clock);
    }
  }

  /** Waits until the head is the last block that is due. */
  void awaitHead(ManualClock clock) {
    var due = clock.instant().truncatedTo(SECONDS);
    eventually().until(() -> report().headAt(), Optional.of(due)::equals);
  }

  /** Waits until a line of its metrics matches the regular expression. */
  void awaitMetric(String pattern) {
    eventually().untilAsserted(() -> assertThat(service.prometheus()).containsPattern(pattern));
  }

  boolean hasFallenBack() {
    return service
        .prometheus()
        .lines()
        .anyMatch(it -> it.matches("superblock_sequencer_fallbacks_total.* [1-9].*"));
  }

  /** The kinds of its alarms, newest first. */
  List<String> alarms() {
    return report().alarms().stream().map(SequencerReport.AlarmReport::kind).toList();
  }

  boolean isMined(SignedTransaction transaction) {
    return call("eth_getTransactionReceipt", transaction.hash().toString())
        .path("result")
        .has("blockHash");
  }

  SequencerApi api() {
    return service.client().sequencer();
  }

  SequencerReport report() {
    return api().report();
  }

  /** Sends a transaction that must be taken. */
  SignedTransaction send(SignedTransaction transaction) {
    var response = call("eth_sendRawTransaction", transaction.raw().toString());
    assertThat(response.path("result").asString(""))
        .as("%s", response)
        .isEqualTo(transaction.hash().toString());
    return transaction;
  }

  /** The response to one call. */
  JsonNode call(String method, Object... parameters) {
    return post(
        JsonMapper.shared()
            .writeValueAsString(
                Map.of(
                    "jsonrpc", "2.0", "id", 1, "method", method, "params", List.of(parameters))));
  }

  /** The response to whatever body. */
  JsonNode post(String body) {
    return service.raw().post("/", body).json();
  }

  private static ConditionFactory eventually() {
    return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50));
  }

  @Override
  public void close() {
    end.run();
  }
}
