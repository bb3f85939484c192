package network.superblock.ethereum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0x000000000022D473030F116dDEE9F6B43aC78BA3",
        "0x4e59b44847b379578588920cA78FbF26c0B4956C",
        "0xcA11bde05977b3631167028862bE2a173976CA11"
      })
  void readsAChecksumOrASingleCase(String checksummed) {
    var lower = checksummed.toLowerCase(Locale.ROOT);
    assertThat(Address.fromHex(checksummed)).hasToString(lower);
    assertThat(Address.fromHex(lower)).hasToString(lower);
    assertThat(Address.fromHex(lower.substring(2).toUpperCase(Locale.ROOT))).hasToString(lower);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0xcA11bde05977b3631167028862bE2a173976CA12",
        "0xca11bde05977b3631167028862bE2a173976CA11",
        "cA11bde05977b3631167028862bE2a173967CA11"
      })
  void refusesAWrongChecksumAndSuggestsNoOther(String mistyped) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Address.fromHex(mistyped))
        .withMessageContaining("EIP-55 checksum")
        .withMessageNotContaining("bde0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0x123", "alice.eth", "0xca11bde05977b3631167028862be2a173976ca1l"})
  void saysWhatAnAddressIs(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Address.fromHex(text))
        .withMessage("an address is 0x and 40 hex digits");
  }
}
