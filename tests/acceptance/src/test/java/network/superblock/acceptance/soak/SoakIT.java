package network.superblock.acceptance.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends xTs for 30 minutes, or for {@code -Dsoak=<minutes>}. All must end, and memory, tables and
 * lag must stay flat.
 */
@Tag("nightly")
@WholeNetwork
class SoakIT {
  /** The tables must be full after the first third of the run, which is not evaluated. */
  private static final Duration KEPT = Duration.ofMinutes(3);

  private static final List<String> RETENTIONS =
      List.of(
          "superblock.queue.retention",
          "superblock.publishing.retention",
          "block-store.retention",
          "superblock.kafka.retention");

  @Test
  void nothingGrowsUnderLoad(@TempDir Path data) throws Exception {
    RETENTIONS.forEach(setting -> System.setProperty(setting, KEPT.toString()));
    var options = DevnetOptions.keptIn(data).slot(Duration.ofSeconds(2)).on(ListenAddress.FREE);
    try (var devnet = Devnet.start(options, _ -> {});
        var load = new SoakLoad(devnet.endpoints(), KEPT)) {
      var samples = new ArrayList<SoakSample>();
      load.start();
      while (samples.size() < Integer.getInteger("soak", 30)) {
        Thread.sleep(Duration.ofMinutes(1));
        samples.add(SoakSample.of(devnet));
      }
      load.finish();
      var verdict = new SoakVerdict(samples, load.wrong());
      var last =
          await().atMost(TestDevnet.LIMIT).until(() -> SoakSample.of(devnet), verdict::hasCaughtUp);
      assertThat(load.submitted())
          .as("xTs submitted; sizes prove nothing unless the load held its rate: %s", load.ends())
          .isGreaterThan(SoakLoad.plannedIn(Duration.ofMinutes(samples.size())) * 95 / 100);
      assertThat(verdict.isGood(last))
          .as("%s%n%s", String.join("\n", verdict.lines(last)), load.ends())
          .isTrue();
    } finally {
      RETENTIONS.forEach(System::clearProperty);
    }
  }
}
