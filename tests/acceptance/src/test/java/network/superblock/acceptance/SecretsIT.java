package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.superblock.devnet.demo.Demo;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** What the services know and nobody else may: it is in no log, from the network's start on. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class SecretsIT {

  private final WatchedDevnet network;

  SecretsIT(WatchedDevnet network) {
    this.network = network;
  }

  @Test
  void noKeyAndNoPasswordIsLogged() {
    var xt = network.sign(Demo.PINGPONG, network.newUser());
    network.submit(xt);
    showKey("/api/v1/xts");
    showKey("/api/v1/nothing");
    network.finalized(xt.id());
    assertThat(network.logs().lines()).isPositive();
    assertThat(network.logs().leaks()).isEmpty();
  }

  /** So that the watch can find something. */
  @Test
  void aSecretInALogIsSeen() {
    var secret = "a secret that is logged on purpose";
    var watch = LogWatch.over(List.of(secret));
    var log = LoggerFactory.getLogger(SecretsIT.class);
    log.warn("{}", secret);
    log.warn("failed", new IllegalStateException("wrapped", new IllegalStateException(secret)));
    watch.stop();
    assertThat(watch.leaks()).hasSize(2);
  }

  /** With a body that is refused, so that the request shows up wherever it can. */
  private void showKey(String path) {
    var queue =
        new RawHttp(network.queue().url()).with("Authorization", "Bearer " + WatchedDevnet.API_KEY);
    assertThat(queue.post(path, "{").status()).isBetween(400, 499);
  }
}
