package network.superblock.devnet.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends xTs for {@code -Dsoak=<minutes>}. All must end, and memory, tables and lag must stay flat.
 */
@EnabledIfSystemProperty(named = "soak", matches = "\\d+")
class SoakTest {
  private static final List<String> RETENTIONS =
      List.of(
          "superblock.queue.retention", "superblock.publishing.retention", "block-store.retention");

  @Test
  void nothingGrowsUnderLoad(@TempDir Path data) throws Exception {
    RETENTIONS.forEach(setting -> System.setProperty(setting, "3m"));
    var options = DevnetOptions.keptIn(data).slot(Duration.ofSeconds(2)).on(ListenAddress.FREE);
    try (var devnet = Devnet.start(options, _ -> {});
        var load = new SoakLoad(devnet.endpoints())) {
      var samples = new ArrayList<SoakSample>();
      load.start();
      await()
          .forever()
          .pollInterval(Duration.ofMinutes(1))
          .until(() -> {
            samples.add(SoakSample.of(devnet));
            return samples.size() >= Integer.getInteger("soak", 0);
          });
      load.finish();
      var verdict = new SoakVerdict(samples, load.wrong());
      var last =
          await()
              .atMost(CrashNetwork.LIMIT)
              .until(() -> SoakSample.of(devnet), verdict::hasCaughtUp);
      assertThat(load.submitted()).isPositive();
      assertThat(verdict.isGood(last))
          .as("%s%n%s", String.join("\n", verdict.lines(last)), load.ends())
          .isTrue();
    } finally {
      RETENTIONS.forEach(System::clearProperty);
    }
  }
}
