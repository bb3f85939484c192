package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.AppContracts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class RelayerPropertiesTest {

  private static final String GOOD = "0xcA11bde05977b3631167028862bE2a173976CA11";
  private static final String TYPO = "0xcA11bde05977b3631167028862bE2a173976CA12";
  private static final String ZERO = "0x0000000000000000000000000000000000000000";

  @EnableConfigurationProperties({RelayerProperties.class, SponsorProperties.class})
  static final class Settings {}

  @Test
  void aSponsorThatListsOneVersionOfTheBridgeCoversAll() {
    var versions = AppContracts.all(Samples.MAILBOX);
    var sponsor =
        new SponsorProperties(BigInteger.ONE, List.of(versions.getFirst().bridge()), false, null);
    var newest = versions.getLast();

    assertThat(sponsor.covers(Optional.of(newest.bridge()), Samples.MAILBOX)).isTrue();
    assertThat(sponsor.covers(Optional.of(newest.orders()), Samples.MAILBOX)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "relayer.fee-recipient=" + TYPO + ", wrong EIP-55 checksum",
    "relayer.mailbox=" + TYPO + ", wrong EIP-55 checksum",
    "relayer.fees[0].token=" + TYPO + ", wrong EIP-55 checksum",
    "relayer.sponsor.contracts=" + TYPO + ", wrong EIP-55 checksum",
    "relayer.fee-recipient=" + ZERO + ", fee-recipient cannot be the zero address",
    "relayer.fees[1].chain=1, fees has the token 0xca11bde05977b3631167028862be2a173976ca11 of chain 1 twice",
  })
  void aMistakeStopsTheRelayer(String setting, String words) {
    new ApplicationContextRunner()
        .withUserConfiguration(Settings.class)
        .withPropertyValues(
            "relayer.network=http://console",
            "relayer.mailbox=" + GOOD,
            "relayer.keys=" + "11".repeat(32),
            "relayer.chains=1,2",
            "relayer.fee-recipient=" + GOOD,
            "relayer.fees[0].chain=1",
            "relayer.fees[0].token=" + GOOD,
            "relayer.fees[0].per-ether=1",
            "relayer.fees[1].chain=2",
            "relayer.fees[1].token=" + GOOD,
            "relayer.fees[1].per-ether=2",
            setting)
        .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(words));
  }
}
