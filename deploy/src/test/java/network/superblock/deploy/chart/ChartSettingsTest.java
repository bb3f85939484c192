package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.util.Map;
import java.util.TreeMap;
import network.superblock.blockstore.BlockStoreProperties;
import network.superblock.deploy.settings.KnownSettings;
import network.superblock.deploy.settings.ServiceEnvironment;
import network.superblock.relayer.RelayerProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import tools.jackson.databind.JsonNode;

/** Binds the configuration that the chart renders to the services' own settings classes. */
class ChartSettingsTest {

  private static final KnownSettings KNOWN = KnownSettings.ofServices();
  private static final String SECRET = "http://secret/";

  @ParameterizedTest
  @MethodSource("network.superblock.deploy.chart.Chart#all")
  void everyServiceKnowsAndAcceptsItsSettings(Chart.Rendered rendered) {
    for (var workload : rendered.services()) {
      var name = Chart.name(workload).substring("one-superblock-".length());
      if (name.equals("devnet")) {
        continue;
      }
      var environment = environment(rendered, name);
      var own = Map.of("console", "console", "relayer-service", "relayer");
      assertThat(environment.bindAll()).contains(own.getOrDefault(name, "superblock.identity"));
      assertThat(environment.namesInFile()).as(name).allMatch(KNOWN::has);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "slot-service, superblock.l1.url, http://secret/l1-url",
    "slot-service, superblock.identity.sender, slot-service/pod",
    "slot-service, management.tracing.sampling.probability, 0.1",
    "sequencer-900, superblock.sequencer.node, http://one-superblock-geth-900:8545",
    "sequencer-900, superblock.sequencer.engine, http://one-superblock-geth-900:8551",
    "sequencer-900, superblock.sequencer.jwt-secret-file, /etc/superblock/keys/sequencer-900.jwt",
    "xt-queue-service, superblock.queue.planning-nodes.900, http://one-superblock-verifier-900:8545",
    "xt-queue-service, superblock.queue.planning-nodes.902, http://verifier-902.example.org:8545",
    "block-store-service, block-store.verifying-clients.900.engine, http://one-superblock-verifier-900:8551",
    "sequencer-901, superblock.identity.sender, sequencer/901",
    "sequencer-901, superblock.sequencer.node, http://secret/sequencer-901.node-url",
    "sequencer-901, superblock.sequencer.engine, http://rollup-901.example.org:8551",
    "sequencer-901, superblock.sequencer.second-client.node, http://rpc-901.example.org:8545",
    "sequencer-901, superblock.sequencer.block-time, 2s",
    "sequencer-901, superblock.sequencer.require-tips, true",
    "xt-queue-service, superblock.postgres.password, http://secret/password",
    "xt-queue-service, spring.flyway.password, http://secret/migrator-password",
    "xt-queue-service, superblock.security.limit.trusted-proxies, 2",
    "block-store-service, block-store.verifying-clients.902.engine, http://verifier-902.example.org:8551",
    "block-store-service, block-store.trusted-nodes.902, http://replica-902.example.org:8545",
    "p2p-gateway, superblock.postgres.schema, p2p_gateway_0",
    "relayer-service, relayer.network, http://one-superblock-console:8080",
    "relayer-service, relayer.queue, http://one-superblock-xt-queue-service:8080",
    "relayer-service, relayer.sequencers.901, http://one-superblock-sequencer-901:8080",
    "relayer-service, superblock.security.limit.trusted-proxies, 2",
    "console, console.trusted-proxies, 1",
    "console, console.relayer-service, http://one-superblock-relayer-service:8080",
    "console, console.reserves[0].chain, 902",
    "console, console.reserves[0].address, 0x3000000000000000000000000000000000000001",
    "console, console.sequencers[1].url, http://one-superblock-sequencer-901:8080",
    "console, console.sequencers[2].explorer, https://explorer.other-team.example",
    "console, console.sequencers[2].url, https://rpc.other-team.example"
  })
  void valuesReachTheirSettings(String service, String setting, String value) {
    assertThat(environment(Chart.production(), service).get(setting)).isEqualTo(value);
  }

  @Test
  void aMemberUnderOpConductorDrivesTheClientWithItsNumber() {
    var member = environment(Chart.render(Chart.OP_STACK), "sequencer-902");
    assertThat(member.get("superblock.sequencer.engine"))
        .isEqualTo("http://op-reth-0.op-reth:8551");
    assertThat(member.get("superblock.sequencer.data-dir")).isEqualTo("/var/lib/superblock");
  }

  @Test
  void aUrlWithAKeyReachesItsServiceThroughASecret() {
    var node = "https://node-${HOSTNAME}/v2/key";
    var postgres = "postgresql://db/s?sslmode=verify-full&sslrootcert=/etc/ssl/ca.crt&password=p";
    var store =
        environment(
            Chart.render(
                Chart.PRODUCTION, "rollups.902.trustedNode=" + node, "postgres.url=" + postgres),
            "block-store-service");
    assertThat(store.bind("block-store", BlockStoreProperties.class).trustedNodes())
        .containsEntry(902L, URI.create("https://node-pod/v2/key"));
    assertThat(store.get("superblock.postgres.url")).isEqualTo(postgres);
  }

  @Test
  void theRelayerTakesItsKeysFromTheSecret() {
    var relayer =
        environment(Chart.production(), "relayer-service").bind("relayer", RelayerProperties.class);
    assertThat(relayer.keys()).containsExactly(SECRET + "relayer-service.keys");
    assertThat(relayer.apiKey()).isEqualTo(SECRET + "relayer-service.api-key");
    assertThat(relayer.chains()).containsExactly(901L, 902L);
    assertThat(relayer.maxCost()).isEqualTo(BigInteger.valueOf(2_000_000_000_000_000L));
  }

  @Test
  void kafkaClientsLogInWithCertificateAndPassword() {
    var slot = environment(Chart.production(), "slot-service");
    assertThat(
            KafkaConfigBuilder.of(slot.bind("spring.kafka", KafkaProperties.class))
                .producer()
                .build())
        .containsEntry("security.protocol", "SASL_SSL")
        .containsEntry("sasl.mechanism", "SCRAM-SHA-512")
        .containsEntry("sasl.jaas.config", SECRET + "slot-service.jaas")
        .containsEntry("ssl.truststore.type", "PEM")
        .containsEntry("ssl.truststore.certificates", SECRET + "kafka-ca.crt")
        .containsEntry("ssl.keystore.type", "PEM")
        .containsEntry("ssl.keystore.certificate.chain", SECRET + "slot-service.tls.crt")
        .containsEntry("ssl.keystore.key", SECRET + "slot-service.tls.key");
  }

  @Test
  void aGatewayWithoutTheBridgeNeedsNoKafka() {
    var gateway = environment(Chart.render(Chart.PRODUCTION, "p2p.bridge=false"), "p2p-gateway");
    assertThat(gateway.bindAll()).contains("gateway").doesNotContain("superblock.identity");
  }

  @ParameterizedTest
  @CsvSource({
    "slot-service, identity.signer, slot-service.key",
    "superblock-service, publishing.signer, publisher.key",
    "sequencer-901, sequencer.coordinator-signer, coordinator.key"
  })
  void anOutsideSignerReplacesTheKeyFile(String service, String signer, String file) {
    var prefix = "services." + service + ".config.superblock." + signer;
    var publicKey = prefix + ".public-key=0x" + "ab".repeat(64);
    var rendered = Chart.render(Chart.PRODUCTION, prefix + ".url=http://signer", publicKey);
    assertThat(Chart.production().pod(service).toString()).contains(file);
    assertThat(rendered.pod(service).toString()).doesNotContain(file);
    assertThat(environment(rendered, service).bindAll()).isNotEmpty();
  }

  @Test
  void anUnknownSettingIsNoticed() {
    assertThat(KNOWN.has("superblock.l1.log-ranges")).isFalse();
    assertThat(KNOWN.hasVariable("SUPERBLOCK_L1_ADDRESS")).isFalse();
  }

  private static ServiceEnvironment environment(Chart.Rendered rendered, String service) {
    var container = rendered.pod(service).at("/spec/containers/0");
    var variables = new TreeMap<String, String>();
    variables.put("HOSTNAME", "pod");
    for (var variable : container.path("env")) {
      variables.put(variable.path("name").asString(), value(rendered, variable));
    }
    var file = rendered.named("ConfigMap", "one-superblock-" + service).at("/data/config.yml");
    return new ServiceEnvironment(container.path("name").asString(), file.asString(), variables);
  }

  private static String value(Chart.Rendered rendered, JsonNode variable) {
    if (variable.has("value")) {
      return variable.path("value").asString();
    }
    if (variable.at("/valueFrom/fieldRef").isObject()) {
      return "0";
    }
    if (variable.path("name").asString().startsWith("CONFIG_SECRET_")) {
      return rendered.secret(variable.at("/valueFrom/secretKeyRef"));
    }
    assertThat(variable.path("name").asString()).matches(KNOWN::hasVariable);
    return SECRET + variable.at("/valueFrom/secretKeyRef/key").asString();
  }
}
