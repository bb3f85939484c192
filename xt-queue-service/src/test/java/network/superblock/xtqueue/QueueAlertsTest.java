package network.superblock.xtqueue;

import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import network.superblock.api.xt.XtSubmission;
import network.superblock.testkit.RecordedMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The alert rules fire on the metrics that the queue reports during a fault. */
@Tag("acceptance")
@Timeout(240)
class QueueAlertsTest {

  private final QueueScene scene = QueueScene.shared();

  @AfterEach
  void clear() {
    scene.registry.sequencers.remove(A);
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
  void aPlanningNodeThatDoesNotAnswerRaisesAnAlert() {
    var chain = ManualRegistry.VERIFIED;
    var metrics = new RecordedMetrics(List.of(scene.service.base()), PATIENCE);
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

  @Test
  void anEndpointThatDoesNotAnswerRaisesAnAlert() {
    scene.registry.sequencers.put(A, URI.create("http://127.0.0.1:1"));
    var metrics = new RecordedMetrics(List.of(scene.service.base()), PATIENCE);
    var aboutA = "alertname='QueueCannotReadAccounts',chain='" + A + "'";
    metrics.scrapeAndHold();
    metrics.expectAmong(aboutA);

    var wallet = new Wallet(9_002);
    for (var seconds = 0; seconds < 360; seconds += 5) {
      if (seconds % 60 == 0) {
        scene.submit(wallet.xt(A, B));
      }
      metrics.scrapeNow();
    }
    metrics.expectAmong(aboutA, "{alertname='QueueCannotReadAccounts',chain='" + A + "'}");
    metrics.verify();
  }
}
