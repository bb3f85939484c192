package network.superblock.devnet.crash;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import network.superblock.devnet.RecordedMetrics;
import network.superblock.embedded.junit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Plays the alert rules on metrics that were recorded while processes were dead. */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(400)
class AlertsTest {

  private static final String ALERTS = "NoLeader|L1Away|RollupStandsStill";
  private static final String SEQUENCER = "sequencer-" + CrashNetwork.A;

  private final CrashNetwork network;

  AlertsTest(CrashNetwork network) {
    this.network = network;
  }

  @Test
  @EachRow
  void deadServicesAndASilentL1RaiseAlerts(@TempDir Path directory) throws Exception {
    network.commitAnXt();
    var services = new ArrayList<>(network.devnet().endpoints().sequencers().values());
    services.add(network.devnet().endpoints().slotService());
    services.add(network.secondReplica());
    var metrics = new RecordedMetrics(services, Duration.ofSeconds(1));
    metrics.scrape(20);
    metrics.expect(ALERTS);

    var devnet = network.devnet();
    devnet.chains().l1().pause();
    network.signal("STOP", "slot-service-second");
    devnet.stop("slot-service");
    devnet.stop(SEQUENCER);
    try {
      new RunningService(requireNonNull(devnet.endpoints().sequencers().get(CrashNetwork.B)))
          .awaitAway("l1");
      metrics.scrape(20);
    } finally {
      devnet.chains().l1().resume();
      network.signal("CONT", "slot-service-second");
      devnet.restart("slot-service");
      devnet.restart(SEQUENCER);
    }
    metrics.expect(
        ALERTS,
        "{alertname='NoLeader'}",
        "{alertname='L1Away'}",
        "{alertname='RollupStandsStill',replica='sequencer/" + CrashNetwork.A + "'}");
    metrics.verify(directory);
  }
}
