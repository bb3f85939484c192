package network.superblock.acceptance;

import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import network.superblock.acceptance.Spans.TracedSpan;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.service.tracing.XtTracer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * One trace for an xT, whichever services it passes. A vote names only one xT of a bundle, so this
 * class runs alone.
 */
@Timeout(240)
@WholeNetwork
class TraceIT {

  private final WatchedDevnet network;
  private final DevKey user;

  TraceIT(WatchedDevnet network) {
    this.network = network;
    this.user = network.newUser();
  }

  @Test
  void everyServiceThatMeetsAnXtWritesIntoItsOneTrace() {
    var sentXt = network.send(Demo.PINGPONG, user);
    assertThat(sentXt.end().status()).isEqualTo(FINALIZED);
    var id = XtTracer.traceIdOf(sentXt.request().id());
    // Each service sends its spans at its own rate.
    await()
        .atMost(TestDevnet.LIMIT)
        .untilAsserted(() -> {
          var trace = network.spansOf(id);
          assertIsWhole(trace);
          assertHasEveryStep(trace);
        });
  }

  private static void assertHasEveryStep(List<TracedSpan> trace) {

    assertThat(trace.stream().map(TracedSpan::replica))
        .contains(
            "xt-queue-service/devnet",
            "slot-service/devnet",
            "sequencer/" + TestDevnet.A,
            "sequencer/" + TestDevnet.B,
            "block-store-service/devnet",
            "superblock-service/devnet");
    assertThat(names(trace))
        .contains(
            "admit xt",
            "send xt_offer",
            "send start_sc",
            "receive start_sc",
            "send vote",
            "send decided",
            "send l2_block",
            "send block_verdict",
            "send slot_closed",
            "send superblock_status");
  }

  /** To its end on L1, with one root, and with every cause that a span names. */
  private static void assertIsWhole(List<TracedSpan> trace) {
    assertThat(names(trace)).contains("receive superblock_status");
    assertThat(trace.stream().filter(span -> span.parentId().isEmpty()))
        .singleElement()
        .returns("admit xt", TracedSpan::name);
    assertThat(trace.stream().map(TracedSpan::parentId).filter(parent -> !parent.isEmpty()))
        .isSubsetOf(trace.stream().map(TracedSpan::spanId).toList());
  }

  private static Set<String> names(List<TracedSpan> trace) {
    return trace.stream().map(TracedSpan::name).collect(Collectors.toSet());
  }
}
