package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks the optional pod that runs {@code superblock audit --follow}. */
class WatchdogTest {

  private static final String NAME = "one-superblock-audit";
  private static final String ROLLUP = "audit.rollups[0]=https://a.example:7001/rpc";
  private static final Chart.Rendered RENDERED =
      Chart.render(
          Chart.PRODUCTION,
          ROLLUP,
          "audit.rollups[1]=https://b.example",
          "audit.tokens[0]=0x1000000000000000000000000000000000000009",
          "keys.values.audit-l1-url=https://l1.example:7002",
          "checks.secrets=false");

  @Test
  void runsOnlyIfItHasRollups() {
    assertThat(Chart.production().manifests()).map(Chart::name).doesNotContain(NAME);
  }

  @Test
  void runsTheCommandLineWhereTheServiceMonitorFindsIt() {
    for (var kind : new String[] {"Deployment", "Service"}) {
      assertThat(KubernetesModel.complaint(RENDERED.named(kind, NAME))).isEmpty();
      assertThat(ManifestSchema.complaints(RENDERED.named(kind, NAME))).isEmpty();
    }
    var container = RENDERED.pod("audit").at("/spec/containers/0");
    assertThat(container.path("image").asString()).contains("superblock-cli");
    assertThat(container.path("args").valueStream().map(JsonNode::asString))
        .startsWith("audit", "--follow", "--port=8080")
        .contains("--settlement=0x1000000000000000000000000000000000000002")
        .contains("--token=0x1000000000000000000000000000000000000009")
        .endsWith("--rollup=$(CONFIG_SECRET_0)", "--rollup=https://b.example");
    assertThat(container.at("/env/2/name").asString()).isEqualTo("CONFIG_SECRET_0");
    assertThat(RENDERED.secret(container.at("/env/2/valueFrom/secretKeyRef")))
        .isEqualTo("https://a.example:7001/rpc");
    assertThat(container.at("/env/1/valueFrom/secretKeyRef/key").asString())
        .isEqualTo("audit-l1-url");
    assertThat(RENDERED.named("Service", NAME).at("/metadata/labels").toString())
        .contains("\"superblock.network/metrics\":\"true\"");
  }

  @Test
  void theNetworkPolicyLetsItReachItsNodes() {
    var ports = RENDERED.named("NetworkPolicy", "one-superblock").at("/spec/egress/1/ports");

    assertThat(ports.valueStream().map(each -> each.path("port").asInt()))
        .contains(7001, 7002, 443);
  }

  @Test
  void needsTheUrlOfAnL1Node() {
    assertThatThrownBy(() ->
            Chart.render(Chart.PRODUCTION, ROLLUP, "keys.existingSecret=", "keys.values.l1-url=x"))
        .hasMessageContaining("audit-l1-url");
  }
}
