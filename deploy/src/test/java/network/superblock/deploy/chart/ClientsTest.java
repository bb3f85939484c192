package network.superblock.deploy.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.superblock.deploy.YamlFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Checks the geths that the chart runs for a rollup with {@code runClients}. */
class ClientsTest {

  @ParameterizedTest
  @CsvSource({"geth-900, sequencer-900.jwt", "verifier-900, verifier-900.jwt"})
  void theChartRunsTheHandbooksCommand(String client, String jwt) {
    var page = YamlFile.text(Path.of("../docs/rollups/sequencer.md"));
    var start = page.indexOf("```\ngeth ");
    var command =
        page.substring(start, page.indexOf("\n```", start))
            .replace("10.0.0.5", "0.0.0.0")
            .replace("geth.internal", "one-superblock-" + client)
            .replace("77777", "900")
            .replace("jwt.hex", "/etc/superblock/keys/" + jwt);
    var handbook = Pattern.compile("--\\S+").matcher(command + " --cache=512").results();
    var pod = Chart.production().pod(client);

    assertThat(pod.at("/spec/containers/0/args").valueStream().map(JsonNode::asString))
        .containsExactlyInAnyOrderElementsOf(handbook.map(MatchResult::group).toList());
    assertThat(pod.findValue("projected").findValuesAsString("path"))
        .containsExactly("rollup-900.genesis.json", jwt);
  }

  @ParameterizedTest
  @ValueSource(strings = {"geth-900", "verifier-900"})
  void aNewVersionOfOursLeavesGethRunning(String client) {
    var before = Chart.render(Chart.PRODUCTION);
    var after = Chart.render(Chart.PRODUCTION, "defaults.image.tag=next", "defaults.replicas=0");
    var name = "one-superblock-" + client;
    var spec = before.named("StatefulSet", name).path("spec");
    var chart = YamlFile.read(Chart.DIRECTORY.resolve("Chart.yaml"));

    assertThat(after.named("StatefulSet", name).path("spec")).isEqualTo(spec);
    assertThat(spec.toString())
        .doesNotContain(chart.path("version").asString(), chart.path("appVersion").asString());
  }

  @ParameterizedTest
  @CsvSource({
    "geth-900, sequencer-900 8545 8551",
    "verifier-900, block-store-service 8551; xt-queue-service 8545"
  })
  void onlyItsOwnServicesReachAGeth(String client, String callers) {
    var rendered = Chart.production();
    var policy = rendered.named("NetworkPolicy", "one-superblock-" + client).path("spec");
    assertThat(policy.at("/podSelector/matchLabels"))
        .isEqualTo(rendered.pod(client).at("/metadata/labels"));
    assertThat(policy.path("ingress"))
        .allMatch(rule -> rule.path("from").size() == 1)
        .map(rule ->
            rule.findValue("app.kubernetes.io/component").asString()
                + " "
                + String.join(" ", rule.findValuesAsString("port")))
        .containsExactly(callers.split("; "));
    // The release's policy opens the ports with these names to others.
    assertThat(rendered.pod(client).at("/spec/containers/0/ports").findValuesAsString("name"))
        .doesNotContainAnyElementsOf(List.of("http", "engine"));
  }

  @Test
  void aReleaseWithoutTheBlockStoreRunsNoVerifier() {
    var alone =
        Chart.render(
            Chart.SEQUENCER, "rollups.7.runClients=true", "rollups.7.mailbox=0x" + "a".repeat(40));
    assertThat(alone.of("StatefulSet"))
        .map(Chart::name)
        .containsExactlyInAnyOrder(
            "one-superblock-geth-7", "one-superblock-sequencer-7", "one-superblock-sequencer-902");
  }
}
