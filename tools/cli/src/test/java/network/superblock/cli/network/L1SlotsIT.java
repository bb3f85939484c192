package network.superblock.cli.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import network.superblock.cli.Terminal;
import network.superblock.cli.network.NetworkSettings.Setting;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Anvil makes L1's blocks at the times of slots, and a proxy gives them a beacon chain's mark. */
@Tag("acceptance")
class L1SlotsIT {

  /** L1's clock is ahead of this machine's, so init cannot take a block's time as it is. */
  private static final Instant START = Instant.parse("2100-01-01T00:00:11Z");

  @TempDir private Path directory;
  @AutoClose private NewNetwork network;

  @BeforeEach
  void start() throws IOException {
    network = new NewNetwork(directory.resolve("net"));
    network.proxy.showsBeaconChain.set(true);
  }

  @Test
  void theDoctorComparesTheSlotsWithThoseOfABeaconChain() {
    makeSlotsOf(12);

    assertThat(doctor("2026-01-01T00:00:11Z", "PT12S")).contains("ok   the slots are aligned");
    assertThat(doctor("2026-01-01T00:00:23Z", "PT24S")).contains("ok   the slots are aligned");
    assertThat(doctor("2026-01-01T00:00:03Z", "PT4S")).contains("ok   the slots are aligned");
    assertThat(doctor("2026-01-01T00:00:00Z", "PT12S"))
        .contains("BAD  the slots start 1000 ms after L1's", "the genesis 2025-12-31T23:59:59Z");
    assertThat(doctor("2026-01-01T00:00:11Z", "PT10S"))
        .contains("BAD  the slots last 10000 ms, but L1's last 12000 ms");

    network.proxy.showsBeaconChain.set(false);
    assertThat(doctor("2026-01-01T00:00:00Z", "PT10S")).contains("ok   the slots need no");
  }

  @Test
  void initChoosesAnAlignedGenesis() throws IOException {
    makeSlotsOf(12);
    network.prepare("");

    assertThat(network.init("--yes").out()).contains("slots are aligned with L1's slots of 12 s");

    assertThat(genesis().getEpochSecond() % 12).isEqualTo(11);
    assertThat(genesis()).isBefore(START.minusSeconds(86_400));
  }

  @Test
  void initWarnsIfTheSlotsOfL1HaveAnotherLength() throws IOException {
    makeSlotsOf(5);
    network.prepare("");

    var said = network.init("--yes");

    assertThat(said.code()).isZero();
    assertThat(said.out()).contains("warning the slots last 12000 ms, but L1's last 5000 ms");
    assertThat(doctor(genesis().toString(), "PT15S")).contains("ok   the slots are aligned");
  }

  /** The slot before the newest block stays empty. */
  private void makeSlotsOf(int seconds) {
    for (var slot : new int[] {0, 1, 2, 4}) {
      var time = START.plusSeconds((long) slot * seconds).getEpochSecond();
      var _ = network.l1.call("evm_mine", time);
    }
    var _ = network.l1.call("anvil_setBlockTimestampInterval", seconds);
  }

  private Instant genesis() throws IOException {
    return Instant.parse(network.settings().get(Setting.GENESIS));
  }

  private String doctor(String genesis, String duration) {
    var url = network.proxy.url();
    network.proxy.canned.put(
        "/api/v1/slots/current",
        """
        {'now':'%1$s','genesis':'%1$s','slotDuration':'%2$s',
         'slotNow':1,'term':1,'leader':'a','replica':'LEADING'}
        """
            .formatted(genesis, duration));
    return Terminal.run("doctor", "--verbose", "--url", url, "--l1", url + "/l1-token").out();
  }
}
