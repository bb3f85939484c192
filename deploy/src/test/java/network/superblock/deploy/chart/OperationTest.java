package network.superblock.deploy.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.convert.DurationStyle;
import tools.jackson.databind.json.JsonMapper;

/** Checks what an operator meets in a real cluster: names, ports, scaling and stopping pods. */
class OperationTest {

  @ParameterizedTest
  @ValueSource(strings = {"examples/production.yaml", "examples/op-stack.yaml"})
  void theHandbooksOneValueStopsEveryService(String example) {
    var stop = "defaults.replicas=0";
    assertThat(Path.of("../docs/operators/upgrade.md")).content().contains("--set " + stop);
    assertThat(Chart.render(Chart.DIRECTORY.resolve(example), stop).services())
        .map(each -> each.at("/spec/replicas").asInt())
        .containsOnly(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"slot-service", "superblock-service", "sequencer-901"})
  void oneServiceCanBeStopped(String service) {
    assertThat(Chart.render(Chart.PRODUCTION, "services." + service + ".replicas=0").services())
        .filteredOn(each -> each.at("/spec/replicas").asInt() == 0)
        .map(Chart::name)
        .containsExactly("one-superblock-" + service);
  }

  @ParameterizedTest
  @CsvSource({
    "defaults.replicas=2, slot-service block-store-service sequencer-901",
    "defaults.replicas=1, slot-service xt-queue-service block-store-service sequencer-901",
    "services.xt-queue-service.replicas=1,"
        + " slot-service xt-queue-service block-store-service sequencer-901",
    "services.xt-queue-service.optimizingCompiler=false,"
        + " slot-service xt-queue-service block-store-service sequencer-901",
    "defaults.replicas=1 services.xt-queue-service.optimizingCompiler=true,"
        + " slot-service block-store-service sequencer-901",
    "defaults.optimizingCompiler=false,"
        + " console superblock-service slot-service xt-queue-service block-store-service sequencer-901"
  })
  void onlyAServiceWhoseRestartWouldDelayXtsRunsWithoutTheOptimizingCompiler(
      String values, String withoutIt) {
    var chart = Chart.render(Chart.PRODUCTION, values.split(" "));
    var services =
        List.of(
            "console",
            "superblock-service",
            "slot-service",
            "xt-queue-service",
            "block-store-service",
            "sequencer-901");
    Function<String, String> options =
        service -> chart.pod(service).at("/spec/containers/0/env/0/value").asString();

    assertThat(services).map(options).allMatch(it -> it.contains("-XX:+UseG1GC"));
    assertThat(services)
        .filteredOn(it -> options.apply(it).contains("-XX:TieredStopAtLevel=1"))
        .containsExactly(withoutIt.split(" "));
  }

  @Test
  void longNamesStayValidAndDistinct() {
    var values = new ArrayList<String>();
    for (var chain : List.of(1313161554L, Long.MAX_VALUE - 1, Long.MAX_VALUE)) {
      values.add("rollups.%d.runClients=true".formatted(chain));
      values.add("rollups.%d.mailbox=0x%s".formatted(chain, "a".repeat(40)));
    }
    var all = new ArrayList<String>();
    for (var release : List.of("mainnet-eu-west-primary", "a".repeat(53), "a".repeat(52) + "b")) {
      var rendered =
          Chart.render(release, List.of(Chart.PRODUCTION), values.toArray(String[]::new));
      for (var manifest : rendered.manifests()) {
        // Kubernetes adds a dash and ten characters for the label controller-revision-hash.
        assertThat(Chart.name(manifest)).matches("[a-z][-a-z0-9]{0,50}[a-z0-9]");
        assertThat(ManifestSchema.complaints(manifest)).isEmpty();
        all.add(manifest.path("kind").asString() + " " + Chart.name(manifest));
      }
      var hosts = Pattern.compile("http://([-a-z0-9]+):").matcher(rendered.toString()).results();
      assertThat(rendered.of("Service"))
          .map(Chart::name)
          .containsAll(hosts.map(host -> host.group(1)).toList());
    }
    assertThat(all).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({
    "rollups.901.engine=http://geth-1:9551, 9551",
    "rollups.901.secondClient.node=http://rpc, 80",
    "rollups.902.verifier=http://user:1@verifier:7551/path:2, 7551",
    "rollups.902.trustedNode=http://[::1]:7545, 7545",
    "rollups.902.sequencerUrl=https://other:8080, 8080",
    "services.slot-service.config.superblock.identity.signer.url=http://signer:9000, 9000",
    "'postgres.url=postgresql://a:5432,b:5433/superblock', 5433",
    "keys.values.l1-url=https://l1:18545/token, 18545"
  })
  void thePolicyOpensThePortOfEachUrl(String value, String port) {
    var usual = List.of("53", "53", "443", "4318", "5432", "8545", "8551", "9093");
    var rendered = Chart.render(Chart.PRODUCTION, value, "checks.secrets=false");
    var open = rendered.named("NetworkPolicy", "one-superblock").at("/spec/egress/1");
    assertThat(open.findValuesAsString("port"))
        .containsAll(usual)
        .contains(port)
        .hasSize(usual.size() + 1);
  }

  @Test
  void namingTheClientsShutsTheRestOfTheClusterOut() {
    var rendered =
        Chart.render(
            Chart.SEQUENCER,
            "checks.secrets=false",
            "networkPolicy.clients[0].podSelector.matchLabels.app=proxy");
    assertThat(rendered.named("NetworkPolicy", "one-superblock").at("/spec/ingress/0/from"))
        .map(peer -> peer.has("podSelector"))
        .containsExactly(true, true);
  }

  @Test
  void thePolicyOpensThePortsOfTheUrlsInTheClustersSecret() {
    var secret = "global.items[0].";
    var values =
        new ArrayList<>(
            List.of(secret + "metadata.name=one-superblock-keys", secret + "type=Opaque"));
    var urls =
        Base64.getEncoder().encodeToString("http://a:18545,wss://b:18546/token".getBytes(UTF_8));
    values.add(secret + "data.l1-url=" + urls);
    for (var entry : List.of("jaas", "jwt", "key", "coordinator\\.key", "node-url")) {
      values.add(secret + "data.sequencer-902\\." + entry + "=eA==");
    }
    values.addAll(List.of(secret + "data.api-keys=eA==", secret + "data.kafka-ca\\.crt=eA=="));
    var rendered = Chart.render(Chart.SEQUENCER, values.toArray(String[]::new));
    assertThat(rendered.named("NetworkPolicy", "one-superblock").findValuesAsString("port"))
        .contains("18545", "18546");
  }

  @Test
  void aStoppingPodServesLongerThanTheConsoleKeepsAConnection() {
    var file =
        Chart.production().named("ConfigMap", "one-superblock-console").at("/data/config.yml");
    var pool = JsonMapper.shared().readTree(file.asString()).findValue("max-life-time");
    var kept = DurationStyle.detectAndParse(pool.asString());
    assertThat(Chart.production().of("Deployment"))
        .isNotEmpty()
        .allSatisfy(deployment -> {
          var command = deployment.findValue("preStop").at("/exec/command");
          assertThat(command.path(0).asString()).isEqualTo("sleep");
          assertThat(Duration.ofSeconds(command.path(1).asLong())).isGreaterThan(kept);
        });
    // A sequencer has no replica, so a delay would only lengthen its upgrade.
    assertThat(Chart.production().pod("sequencer-901").findValues("preStop")).isEmpty();
  }

  @Test
  void theProductionExampleNeedsOnlyAPlainCluster() {
    var rendered = Chart.render(Chart.PRODUCTION);
    assertThat(rendered.toString())
        .doesNotContain("monitoring.coreos.com", "io/zone", "LoadBalancer");
    assertThat(rendered.manifests())
        .flatMap(each -> each.findValuesAsString("priorityClassName"))
        .containsOnly("");
  }
}
