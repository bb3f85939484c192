package network.superblock.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import network.superblock.preconfirmation.lookahead.FixedLookahead;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** What an operator gets wrong stops the service at its start, and is named. */
class GatewayPropertiesTest {

  private static final String SIGNER = "0x3000000000000000000000000000000000000002";

  @Test
  void aChainsSignerWindowsMayStandInTheSettings() {
    var chain = bind(Map.of("signers", SIGNER, "genesis", "1767225600")).chains().getFirst();
    assertThat(chain.lookahead()).isInstanceOf(FixedLookahead.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "slot-seconds | 12 | chain 5 of gateway.chains needs either signers or a schedule",
        "signers | " + SIGNER + " | chain 5 of gateway.chains needs a genesis",
        "signers | 0x12 | an address is 0x and 40 hex digits",
        "schedule | https://me:secret@host/schedule | must not hold a password",
        "schedule | host/schedule | an http(s) address with a host",
      })
  void whatIsWrongIsNamed(String name, String value, String complaint) {
    assertThatThrownBy(() -> bind(Map.of(name, value))).rootCause().hasMessageContaining(complaint);
  }

  @Test
  void signersAndAScheduleContradictEachOther() {
    assertThatThrownBy(() -> bind(Map.of("signers", SIGNER, "schedule", "https://host/schedule")))
        .rootCause()
        .hasMessageContaining("needs either signers or a schedule");
  }

  @ParameterizedTest
  @CsvSource({"ban,1m,0", "peers,/ip4/127.0.0.1/tcp/1,1", "ready-peers,2,2"})
  void whoeverNamesPeersNeedsOne(String name, String value, int needed) {
    var properties = bind(Map.of("signers", SIGNER, "genesis", "0"), Map.of(name, value));
    assertThat(properties.minPeers()).isEqualTo(needed);
  }

  private static GatewayProperties bind(Map<String, String> chain) {
    return bind(chain, Map.of());
  }

  private static GatewayProperties bind(Map<String, String> chain, Map<String, String> gateway) {
    var settings = new TreeMap<String, String>();
    settings.put("gateway.chains[0].id", "5");
    settings.put("gateway.chains[0].slasher", SIGNER);
    chain.forEach((name, value) -> settings.put("gateway.chains[0]." + name, value));
    gateway.forEach((name, value) -> settings.put("gateway." + name, value));
    return new Binder(new MapConfigurationPropertySource(settings))
        .bind("gateway", GatewayProperties.class)
        .get();
  }
}
