package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import network.superblock.api.xt.XtSubmission;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.testkit.RecordedMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The alert rules fire on the metrics that the queue reports during a fault. */
@Timeout(240)
@Tag("nightly")
class QueueAlertsIT {

  private final QueueScene scene = QueueScene.shared();

  /** No xT starts without an open slot, and a new block of each rollup. */
  @BeforeEach
  void openASlot() {
    scene.nextSlot();
  }

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void anXtThatNoSlotStartsRaisesAnAlert() {
    scene.awaitOffer(scene.submitted(9_001));
    var end = scene.network.clock().instant().plus(Duration.ofSeconds(121));
    while (scene.network.clock().instant().isBefore(end)) {
      scene.nextSlot();
    }
    RecordedMetrics.assertRaises("QueueGrowsOld", scene.service.base());
  }

  @Test
  void aPlanningNodeThatDoesNotRespondRaisesAnAlert() {
    var chain = ManualRegistry.VERIFIED;
    var metrics = new RecordedMetrics(List.of(scene.service.base()), TIMEOUT);
    var about = "alertname='PlanningNodeFails'";
    try (var sequencer = new ScriptedSequencer()) {
      scene.registry.sequencers.put(chain, sequencer.endpoint());
      metrics.scrapeAndHold();
      metrics.expectAmong(about);

      for (var seconds = 0; seconds < 360; seconds += 5) {
        if (seconds % 60 == 0) {
          var xt = XtSubmission.of(new Wallet(9_003).xt(chain, A));
          assertRefused(() -> scene.client.xts().simulate(xt), 503, "planning-node-unavailable");
        }
        metrics.scrapeNow();
      }
    }

    metrics.expectAmong(about, "{alertname='PlanningNodeFails',chain='" + chain + "'}");
    metrics.verify();
  }

  /** B has no planning node of the publisher, so its sequencer runs the rounds. */
  @ParameterizedTest
  @CsvSource({"9004, mailbox_failed", "9005, failed"})
  void aRollupThatCanRunNoLegRaisesAnAlertAndAbortsNothing(int wallet, String result) {
    var metrics = new RecordedMetrics(List.of(scene.service.base()), TIMEOUT);
    var series = Pattern.compile("planning_calls_total.*\"" + B + "\".*\"" + result + "\".*} (.*)");
    DoubleSupplier calls =
        () ->
            series
                .matcher(scene.service.prometheus())
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .sum();
    try (var sequencer = new ScriptedSequencer()) {
      if (result.equals("failed")) {
        sequencer.responds(ScriptedSequencer.error(-32000, "missing trie node"));
      } else {
        var refusal = new VoteRefusal(VoteRefusal.Cause.MAILBOX_FAILED, "NotCoordinator");
        sequencer.simulates(_ -> new SimulationResult.Failed(refusal));
      }
      scene.registry.sequencers.put(B, sequencer.endpoint());

      var xt = scene.submitted(wallet);
      for (var scrapes = 0; scrapes < 2; scrapes++) {
        var before = calls.getAsDouble();
        scene.network.clock().advance(Duration.ofMillis(250));
        scene.publisher.passTimeUntil(() -> calls.getAsDouble() > before);
        metrics.scrapeNow();
      }
      metrics.scrapeAndHold();

      assertThat(timeline(scene.client, xt)).isEqualTo("QUEUED");
    }
    metrics.expectFired("PlanningNodeFails");
    metrics.verify();
  }

  @Test
  void aSlowPlanningNodeRaisesAnAlert() {
    var metrics = new RecordedMetrics(List.of(scene.service.base()), TIMEOUT);
    try (var sequencer = new ScriptedSequencer()) {
      sequencer.plans(round -> {
        scene.network.clock().advance(Duration.ofMillis(1_001));
        var passes = new SimulationResult.Succeeded(List.of());
        return Optional.of(ScriptedSequencer.resultsOf(round, _ -> passes));
      });
      scene.registry.sequencers.put(B, sequencer.endpoint());

      for (var wallet = 9_006; wallet < 9_008; wallet++) {
        var xt = scene.submitted(wallet);
        scene.publisher.awaitStart(xt);
        scene.publisher.votesAgainst(xt, B);
        metrics.scrapeNow();
      }
      metrics.scrapeAndHold();
    }

    metrics.expectAmong(
        "alertname='PlanningNodeSlow'", "{alertname='PlanningNodeSlow',chain='" + B + "'}");
    metrics.verify();
  }

  @Test
  void anEndpointThatDoesNotRespondRaisesAnAlert() {
    scene.registry.sequencers.put(A, URI.create("http://127.0.0.1:1"));
    var metrics = new RecordedMetrics(List.of(scene.service.base()), TIMEOUT);
    var aboutA = "alertname='QueueCannotReadAccounts',chain='" + A + "'";
    metrics.scrapeAndHold();
    metrics.expectAmong(aboutA);

    // The first failure creates the counter, so it has a rate only from the second one, a minute
    // later. The alert then waits for five minutes.
    var wallet = new Wallet(9_002);
    for (var seconds = 0; seconds < 420; seconds += 5) {
      if (seconds % 60 == 0) {
        scene.submit(wallet.xt(A, B));
      }
      metrics.scrapeNow();
    }
    metrics.expectAmong(aboutA, "{alertname='QueueCannotReadAccounts',chain='" + A + "'}");
    metrics.verify();
  }

  @Test
  void votesThatContradictMostPlansRaiseAnAlert() {
    var metrics = new RecordedMetrics(List.of(scene.service.base()), TIMEOUT);
    var about = "alertname='PlansContradicted'";
    metrics.scrapeAndHold();
    metrics.expectAmong(about);

    for (var wallet = 9_100; wallet < 9_115; wallet++) {
      var xt = scene.submitted(wallet);
      scene.publisher.awaitStart(xt);
      scene.publisher.votesAgainst(xt, B);
      scene.awaitStatus(xt, ABORTED);
      metrics.scrapeNow();
    }
    metrics.scrapeAndHold();

    metrics.expectAmong(about, "{alertname='PlansContradicted',chain='" + B + "'}");
    metrics.verify();
  }
}
