package network.superblock.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.rest.XtApi;
import network.superblock.devnet.setup.Accounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts the whole devnet once. The other tests of whole networks are in tests/acceptance. */
@Timeout(900)
class SmokeTest {

  @Test
  void anXtBecomesFinal(@TempDir Path data) {
    // A slow machine may miss a vote's timer. With long blocks, it only needs longer.
    var options =
        DevnetOptions.keptIn(data)
            .slot(Duration.ofSeconds(8))
            .blockTime(Duration.ofSeconds(4))
            .l1Interval(Duration.ofSeconds(1))
            .on(ListenAddress.FREE);
    try (var devnet = Devnet.start(options, _ -> {});
        var api = new XtApi(devnet.endpoints().console())) {
      var demos = new Demos(devnet.endpoints().sequencers(), new SecureRandom());
      var chains = devnet.endpoints().sequencers();
      var xt = demos.sign(Demo.PINGPONG, Accounts.user(0), chains.firstKey(), chains.lastKey());

      var report = api.follow(api.submit(xt), Duration.ofMinutes(8), System.out::println);

      assertThat(report.get("status").asString()).as("%s", report).isEqualTo("FINALIZED");
    }
  }
}
