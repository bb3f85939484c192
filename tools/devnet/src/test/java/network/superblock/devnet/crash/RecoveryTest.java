package network.superblock.devnet.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import network.superblock.devnet.browser.Chromium;
import network.superblock.embedded.ServerProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills a service's process. The devnet restarts it, and xTs commit again. */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(600)
class RecoveryTest {
  private final CrashNetwork network;

  RecoveryTest(CrashNetwork network) {
    this.network = network;
  }

  @Test
  void theConsoleShowsAKilledServiceAndItsReturn() {
    var chromium = Chromium.find();
    assumeTrue(chromium.isPresent(), "chromium is not on the PATH");
    try (var browser = Chromium.start(chromium.orElseThrow())) {
      var page = browser.open();
      var patiently = await().atMost(Duration.ofMinutes(4));
      page.visit(network.devnet().endpoints().console());
      patiently.until(() -> page.text("#connection-text").equals("all 8 services live"));
      killAndAwaitReturn("block-store-service");
      patiently.until(() -> page.text("#log").contains("block-store-service is unreachable"));
      patiently.until(() -> page.text("#log").contains("block-store-service is back"));
      assertThat(page.complaints()).isEmpty();
    }
    commitsAtomically();
  }

  @ParameterizedTest
  @EachRow
  @ValueSource(
      strings = {
        "slot-service",
        "xt-queue-service",
        "block-store-service",
        "superblock-service",
        "sequencer-88888",
        "p2p-gateway-77777"
      })
  void aKilledServiceServesAgain(String label) {
    killAndAwaitReturn(label);
    commitsAtomically();
  }

  private void killAndAwaitReturn(String label) {
    new ServerProcess(network.process(label)).kill();
    network.awaitReady(network.devnet().plan().service(label).http());
  }

  private void commitsAtomically() {
    var xt = network.commitAnXt();
    Audit.of(network).requireAtomic(xt);
  }
}
