package network.superblock.acceptance.crash;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.acceptance.browser.Browser;
import network.superblock.embedded.ServerProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills a service's process. The devnet restarts it, xTs commit again, and no block is late. */
@WholeNetwork
@Timeout(600)
class RecoveryIT {
  private final ProcessDevnet network;

  RecoveryIT(ProcessDevnet network) {
    this.network = network;
  }

  @Test
  @Tag("nightly")
  void theConsoleShowsAKilledServiceAndItsReturn() {
    var blocks = network.countBlocks(A, B);
    try (var browser = Browser.start()) {
      browser.visit(network.devnet().endpoints().console());
      browser.awaitText("#connection-text", "all 9 services live");

      killAndAwaitReturn("block-store-service");

      browser.awaitParts(
          "#log", "block-store-service is unreachable", "block-store-service is back");
      assertThat(browser.complaints()).isEmpty();
    }
    commitsAtomically();
    blocks.forEach(BlockCount::assertOnTime);
  }

  @Test
  @Tag("nightly")
  void eachPageSaysWhatItLacksWhileTheQueueIsDown() {
    var xt = network.commitAnXt();
    var console = network.devnet().endpoints().console();
    try (var browser = Browser.start()) {
      network.kill("xt-queue-service");
      try {
        browser.visit(console.resolve("/xt/" + xt.id()));
        browser.awaitText(".title h2", "This page cannot be shown");
        browser.visit(console.resolve("/search?q=" + xt.id()));
        browser.awaitParts("#hits", "This search is not complete. xTs:");
        assertThat(browser.text("#hits")).doesNotContain("deletes old records");
        browser.visit(console.resolve("/superblocks"));
        browser.awaitParts(".rows", "Final on L1");
        browser.visit(console.resolve("/network"));
        browser.awaitText("#connection-text", "xt-queue-service unreachable");
      } finally {
        network.restart("xt-queue-service");
      }
      browser.awaitText("#connection-text", "all 9 services live");
      browser.visit(console.resolve("/xt/" + xt.id()));
      browser.awaitText(".title .badge", "Final");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  @Tag("nightly")
  void theBannerAndTheListOfServicesAgreeOnAFrozenNode() {
    var node = List.of(network.devnet().chains().rollups().getLast().node().handle());
    try (var browser = Browser.start()) {
      browser.visit(network.devnet().endpoints().console().resolve("/network"));
      browser.awaitText("#connection-text", "all 9 services live");

      network.signal("STOP", node);
      try {
        browser.awaitParts("#troubles", "sequencer-" + B);
        browser.awaitText("#service-sequencer-" + B + " .service-status", "held up");
        browser.awaitText("#connection-text", "the network is held up");
        assertThat(browser.text("#service-sequencer-" + A + " .service-status")).isEqualTo("live");
      } finally {
        network.signal("CONT", node);
      }
      browser.awaitText("#connection-text", "all 9 services live");
    }
    commitsAtomically();
  }

  @Test
  @Tag("nightly")
  void swaggerUiNamesAFrozenServiceWhoseOperationsAreMissing() {
    var page = network.devnet().endpoints().console().resolve("/swagger-ui.html");
    var orders = "[data-path='/api/v1/orders']";
    try (var browser = Browser.start()) {
      network.signal("STOP", "relayer-service");
      try {
        browser.visit(page);
        browser.awaitParts(".info", "This document is incomplete.", "from relayer-service.");
        assertThat(browser.count(orders)).isZero();
      } finally {
        network.signal("CONT", "relayer-service");
      }
      browser.visit(page);
      browser.await().until(() -> browser.count(orders) > 0);
      assertThat(browser.text(".info")).doesNotContain("This document is incomplete.");
    }
  }

  private void killAndAwaitReturn(String label) {
    new ServerProcess(network.process(label)).kill();
    network.awaitReady(label);
  }

  private void commitsAtomically() {
    var xt = network.commitAnXt();
    Audit.of(network).requireAtomic(xt);
  }
}
