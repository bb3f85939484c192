package network.superblock.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.rollups.XtWallets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("nightly")
@Timeout(400)
class FixturesIT {

  /** Each wallet sends one transfer, and {@code saturate} throws if one does not commit. */
  @Test
  void transfersCommitOnTheBridgeThatTheWalletsDeploy() throws Exception {
    try (var devnet = DevnetProcess.startQuickly(_ -> {});
        var wallets = new XtWallets(devnet)) {
      assertThat(wallets.saturate(Duration.ZERO)).isEqualTo(200);
    }
  }
}
