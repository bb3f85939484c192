package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Helm refuses a wrong value and names it. */
class RefusedValuesTest {

  @ParameterizedTest
  @CsvSource({
    "network.genesisHash=0x00, /network/genesisHash",
    "network.genesisHash=0x0000000000000000000000000000000000000000000000000000000000000000, Hash",
    "network.genesis=yesterday, /network/genesis",
    "network.slotDuration=12, /network/slotDuration",
    "network.slotDurations=12s, slotDurations",
    "l1.registry=0x12, /l1/registry",
    "devnet.enabled=true, The devnet takes no network",
    "defaults.replicas=-1, /defaults/replicas",
    "defaults.image.pullPolicy=Sometimes, /defaults/image/pullPolicy",
    "services.slot-servise.replicas=1, slot-servise",
    "services.slot-service.podLabel.a=b, podLabel",
    "services.slot-service.image.digest=abc, /image/digest",
    "services.superblock-service.replicas=2, /superblock-service/replicas",
    "services.relayer-service.replicas=2, /relayer-service/replicas",
    "services.relayer-service.config.relayer.fee-recipient=, relayer.fee-recipient",
    "services.sequencer-901.replicas=2, /sequencer-901/replicas",
    "services.sequencer-903.enabled=true, needs an entry with a mailbox",
    "services.p2p-gateway.config.gateway.chains=, gateway.chains",
    "rollups.901.mailbox=mailbox, /rollups/901/mailbox",
    "rollups.903.engine=http://geth:8551, mailbox",
    "rollups.901.opStack.members=3, each member has its own client",
    "rollups.902.opStack.members=1, /rollups/902",
    "kafka.bootstrapServers=kafka, /kafka/bootstrapServers",
    "rollups.901.runClients=true, /rollups/901/engine",
    "rollups.902.runClients=true, /rollups/902/sequencerUrl",
    "rollups.12345678901234567890.sequencerUrl=http://rpc, 12345678901234567890",
    "kafka.saslMechanism=PLAIN, kafka.topics.users needs",
    "kafka.protocol=SSL, kafka.topics.users needs",
    "kafka.protocol=TLS, /kafka/protocol",
    "network.partitions=0, partitions",
    "postgres.url=jdbc:postgresql://host/db, /postgres/url",
    "postgres.url=, needs postgres.url"
  })
  void aWrongValueIsRefused(String value, String message) {
    assertThatThrownBy(() -> Chart.render(Chart.PRODUCTION, value)).hasMessageContaining(message);
  }

  @Test
  void aSequencerWithoutAConsoleNeedsThePublishersAddress() {
    assertThatThrownBy(() ->
            Chart.render(
                Chart.PRODUCTION,
                "test.sendXt=false",
                "services.console.enabled=false",
                "services.relayer-service.enabled=false"))
        .hasMessageContaining("this release has no console");
  }

  @Test
  void aRelayerWithoutAConsoleNeedsTheNetworksAddressToo() {
    assertThatThrownBy(() -> Chart.render(Chart.SEQUENCER, "services.relayer-service.enabled=true"))
        .hasMessageContainingAll(
            "postgres.url", "relayer.mailbox", "relayer.chains", "relayer.network");
  }

  @Test
  void onlyTheConsoleTakesTheTestsXt() {
    assertThatThrownBy(() -> Chart.render(Chart.SEQUENCER, "test.sendXt=true"))
        .hasMessageContaining("test.sendXt needs the console");
  }

  @Test
  void allMissingEntriesAreNamedAtOnce() {
    assertThatThrownBy(() -> Chart.render(Chart.PRODUCTION, "keys.values.l1-url=http://l1"))
        .hasMessageContainingAll(
            "The Secret one-superblock-keys lacks: admin.jaas, ",
            "rollup-900.genesis.json",
            "verifier-900.jwt",
            "sequencer-901.node-url",
            "test.key",
            "checks.secrets=false")
        .hasMessageNotContainingAny("l1-url", "sequencer-900.node-url", "sequencer-902.jaas");
  }

  @Test
  void aSecretThatTheClusterLacksIsNamedUnlessItComesLater() {
    var noSecrets = "global.kind=SecretList";
    assertThatThrownBy(() -> Chart.render(Chart.PRODUCTION, noSecrets))
        .hasMessageContainingAll(
            "The Secret one-superblock-keys does not exist. It needs: admin.jaas, ",
            "The Secret postgres-app does not exist. It needs: password",
            "one-superblock-p2p-gateway-1.key");
    assertThatNoException()
        .isThrownBy(() -> Chart.render(Chart.PRODUCTION, noSecrets, "checks.secrets=false"));
  }

  @Test
  void allMissingValuesAreNamedAtOnce() {
    assertThatThrownBy(() -> Chart.render(Chart.DEFAULTS, "network.id=ours"))
        .hasMessageContainingAll(
            "network.genesis", "l1.registry", "kafka.bootstrapServers", "postgres.url");
  }
}
