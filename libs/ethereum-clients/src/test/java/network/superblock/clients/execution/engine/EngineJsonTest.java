package network.superblock.clients.execution.engine;

import static network.superblock.clients.execution.engine.EngineJson.MAPPER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import network.superblock.clients.execution.engine.PayloadStatusV1.Status;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class EngineJsonTest {

  private static final Hash32 HASH = Hash32.fromHex("ab".repeat(32));
  private static final Address ACCOUNT = Address.fromHex("cd".repeat(20));

  @Test
  void writesNumbersAndBytesInHexAndReadsThemBack() {
    var withdrawal = new WithdrawalV1(0, 1, ACCOUNT, 16);
    var attributes = new PayloadAttributesV3(255, HASH, ACCOUNT, List.of(withdrawal), HASH);
    var json =
        """
        {"timestamp": "0xff", "prevRandao": "%1$s", "suggestedFeeRecipient": "%2$s",
         "withdrawals": [
           {"index": "0x0", "validatorIndex": "0x1", "address": "%2$s", "amount": "0x10"}],
         "parentBeaconBlockRoot": "%1$s"}
        """
            .formatted(HASH, ACCOUNT);

    assertThat(MAPPER.readTree(MAPPER.writeValueAsString(attributes)))
        .isEqualTo(MAPPER.readTree(json));
    assertThat(MAPPER.readValue(json, PayloadAttributesV3.class)).isEqualTo(attributes);
  }

  @Test
  void anOptionalFieldMayBeNullOrMissingAndAnUnknownOneIsIgnored() {
    var json = "{\"status\": \"SYNCING\", \"latestValidHash\": null, \"witness\": 1}";

    assertThat(MAPPER.readValue(json, PayloadStatusV1.class))
        .isEqualTo(new PayloadStatusV1(Status.SYNCING, Optional.empty(), Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", \"amount\": null", ", \"amount\": 16", ", \"amount\": \"16\""})
  void refusesANumberThatIsMissingOrNotInHex(String amount) {
    var json =
        "{\"index\": \"0x0\", \"validatorIndex\": \"0x1\", \"address\": \"%s\"%s}"
            .formatted(ACCOUNT, amount);

    assertThatThrownBy(() -> MAPPER.readValue(json, WithdrawalV1.class))
        .isInstanceOf(JacksonException.class);
  }
}
