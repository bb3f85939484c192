package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
    "rollups.901.reserves[0]=0x12, /rollups/901/reserves/0",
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
    "postgres.url=jdbc:postgresql://host/db, postgres.url must be",
    "l1.registry=0x0000000000000000000000000000000000000000, /l1/registry",
    "l1.chainId=901, l1.chainId must not",
    "l1.deployedAt=9007199254740993, l1.deployedAt is too large",
    "network.genesis=2026-02-30T00:00:11Z, network.genesis is not a date",
    "network.sealCutover=1m, network.sealCutover must be shorter than network.slotDuration",
    "network.scpTimer=8000ms, network.scpTimer must be shorter than network.sealCutover",
    "kafka.topics.replicationFactor=1, kafka.topics.minInsyncReplicas must not",
    "kafka.bootstrapServers=kafka:90933, kafka.bootstrapServers needs ports",
    "defaults.resources.limits.memory=512m, /defaults/resources/limits/memory",
    "geth.resources.limits.memory=2048, /geth/resources/limits/memory",
    "cli.resources.limit.memory=1Gi, limit",
    "ingress.tls[0].secret=tls, secret",
    "ingress.gateways[0].name=public, sectionName",
    "postgres.url=, needs postgres.url"
  })
  void aWrongValueIsRefused(String value, String message) {
    assertThatThrownBy(() -> Chart.render(Chart.PRODUCTION, value)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          relayer: { fees: [{ per-ether: 3000000000000000000000 }] } | relayer.fees[0].per-ether is too large
          relayer: { max-cost: 2500123456789012345 }                 | relayer.max-cost is too large
          relayer: { max-cost: 0.5 }                                 | relayer.max-cost must be a whole number
          relayer: { max-cost: 1 ether }                             | relayer.max-cost must be a whole number
          relayer: { chains: [-901] }                                | relayer.chains[0] must be a whole number
          relayer: { mailbox: 0x0000000000000000000000000000000000000123 } | relayer.mailbox must be an address in quotes
          relayer: { api-key: 0123 }                                 | relayer.api-key needs quotes
          relayer: { fee-recipient: "0x400000" }                     | relayer.fee-recipient must be
          relayer: { maxcosts: 1 }                                   | relayer.maxcosts is not a setting
          relayr: { max-cost: 1 }                                    | relayr.max-cost is not a setting
          superblock.http.keep-alive: 10                             | superblock.http.keep-alive must be a duration
          superblock.http.keep-alive: 1M                             | superblock.http.keep-alive must be a duration
          block-store.retention: 1M                                  | block-store.retention must be a duration
          block-store.retention: 12m                                 | block-store.retention must be at least 1h
          superblock.queue.retention: PT59M                          | superblock.queue.retention must be at least 1h
          superblock.http.max-body: 64Ki                             | superblock.http.max-body must be a size
          superblock.security.public-submission: ture                | superblock.security.public-submission must be
          superblock.security.profile: production                    | superblock.security.profile must be one of
          """)
  void aWrongSettingIsRefused(String config, String message, @TempDir Path directory) {
    assertThatThrownBy(() -> renderRelayer(config, directory))
        .hasMessageContaining("services.relayer-service.config." + message);
  }

  @Test
  void aSettingMayHaveEachFormThatSpringReads(@TempDir Path directory) throws IOException {
    var config =
        """
        relayer: { maxCost: 9007199254740991, chains: "901, 902", mailbox: "${MAILBOX}",
          sponsor.hourly_budget: "3000000000000000000000" }, superblock.http.keep-alive: PT5S,
          block-store.retention: 0, superblock.queue.retention: 60m, superblock.kafka.retention: P1D\
        """;
    var rendered = renderRelayer(config, directory);
    assertThat(rendered.named("ConfigMap", "one-superblock-relayer-service").toString())
        .contains(": 9007199254740991", "3000000000000000000000");
  }

  private static Chart.Rendered renderRelayer(String config, Path directory) throws IOException {
    var values = "{ services: { relayer-service: { config: { " + config + " } } } }";
    var file = Files.writeString(directory.resolve("values.yaml"), "---\n" + values);
    return Chart.render(Chart.RELEASE, List.of(Chart.PRODUCTION, file));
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
