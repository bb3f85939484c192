package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The chart works as a subchart, outside this repository, and where Helm sees no cluster. */
class GitOpsTest {

  private static final String UNKNOWN_PORTS = "one-superblock-unknown-ports";

  @Test
  void aParentChartSwitchesItOnAndOff(@TempDir Path parent) throws IOException {
    Chart.copyTo(Files.createDirectories(parent.resolve("charts/superblock")));
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        apiVersion: v2
        name: parent
        version: 1.0.0
        dependencies: [{ name: superblock, version: "*", condition: superblock.enabled }]
        """);

    assertThat(renderParent(parent, true)).contains("one-superblock-devnet");
    assertThat(renderParent(parent, false)).isBlank();
  }

  @Test
  void aSwitchThatNoParentReadsIsRefused() {
    assertThatThrownBy(() -> Chart.render(Chart.DEFAULTS, "enabled=false"))
        .hasMessageContaining("condition");
  }

  @Test
  void theChartsFolderHoldsAllThatItNeeds() throws IOException {
    try (var files = Files.walk(Chart.DIRECTORY)) {
      assertThat(files).noneMatch(Files::isSymbolicLink);
    }
  }

  @Test
  void aPodReachesANodeWhoseUrlHelmCannotSee() {
    var policy = Chart.render(Chart.PRODUCTION).named("NetworkPolicy", UNKNOWN_PORTS).path("spec");

    assertThat(policy.at("/podSelector/matchExpressions/0/values"))
        .map(component -> component.asString())
        .contains("slot-service", "superblock-service", "sequencer-900")
        .doesNotContain("console", "relayer-service", "geth-900");
    assertThat(policy.at("/egress/0/ports/0/endPort").asInt()).isEqualTo(65_535);
  }

  @Test
  void anOpStackSequencerReachesItsPartners() {
    var rendered = Chart.render(Chart.OP_STACK, "networkPolicy.partnerPorts[0]=9545");

    assertThat(rendered.of("NetworkPolicy"))
        .filteredOn(it -> Chart.name(it).endsWith("-partners"))
        .singleElement()
        .satisfies(it -> assertThat(it.findValuesAsString("port")).containsExactly("9545"));
  }

  @Test
  void otherPortsStayClosedIfHelmSeesTheUrlsOrTheValuesListThePorts() {
    var listed = Chart.render(Chart.PRODUCTION, "networkPolicy.egressPorts[0]=8547");
    var seen =
        Chart.render(
            Chart.SEQUENCER,
            "checks.secrets=false",
            "keys.values.l1-url=http://l1:8547",
            "keys.values.sequencer-902\\.node-url=http://geth:8545");

    for (var rendered : List.of(listed, seen)) {
      assertThat(rendered.of("NetworkPolicy")).map(Chart::name).doesNotContain(UNKNOWN_PORTS);
      assertThat(rendered.named("NetworkPolicy", "one-superblock").findValuesAsString("port"))
          .contains("8547");
    }
  }

  /** Renders without the check of the Secrets, which would ask the developer's cluster. */
  private static String renderParent(Path parent, boolean isEnabled) throws IOException {
    var values = "superblock: { enabled: %s, checks: { secrets: false } }".formatted(isEnabled);
    Files.writeString(parent.resolve("values.yaml"), values);
    return new Helm(parent)
        .template()
        .withName(Chart.RELEASE)
        .withKubeVersion(Chart.KUBERNETES)
        .call();
  }
}
