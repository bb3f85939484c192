package network.superblock.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.setup.Accounts;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts the whole devnet once. The other tests of whole networks are in tests/acceptance. */
@Timeout(900)
class SmokeIT {

  @Test
  void oneXtBecomesFinalOnL1AndAnotherAborts(@TempDir Path data) {
    // A slow machine may miss a vote's timer. With long blocks, it only needs longer.
    var options =
        DevnetOptions.keptIn(data)
            .slot(Duration.ofSeconds(8))
            .blockTime(Duration.ofSeconds(4))
            .l1Interval(Duration.ofSeconds(1))
            .on(ListenAddress.FREE);
    try (var devnet = Devnet.start(options, _ -> {})) {
      var client = new SuperblockClient(devnet.endpoints().console());
      var demos = new Demos(devnet.endpoints().sequencers(), new SecureRandom());
      var chains = client.network().rollups();
      var xt = demos.sign(Demo.PINGPONG, Accounts.user(0), chains.getFirst(), chains.getLast());

      var unfunded =
          demos.sign(Demo.BRIDGE_NO_FUNDS, Accounts.user(1), chains.getFirst(), chains.getLast());

      client.submit(unfunded);
      var report =
          client.waitFor(
              client.submit(xt), StatusName.FINALIZED, Duration.ofMinutes(8), System.out::println);

      assertThat(client.superblocks().get(String.valueOf(report.superblock())).includedXts())
          .containsExactly(xt.id());
      var aborted = client.waitForEnd(unfunded.id(), Duration.ofMinutes(4), System.out::println);
      assertThat(aborted.status()).isEqualTo(StatusName.ABORTED);
      assertThat(String.valueOf(aborted.reason())).contains("ERC20InsufficientBalance");
    }
  }
}
