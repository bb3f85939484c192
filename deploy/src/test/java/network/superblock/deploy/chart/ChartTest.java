package network.superblock.deploy.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.deploy.YamlFile;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What the manifests are for, and what they say to each other. */
class ChartTest {

  private static final String[] WORKLOADS = {"Deployment", "StatefulSet", "Job"};

  private static final String POD_INDEX = "apps.kubernetes.io/pod-index";

  static List<Named<Chart.Rendered>> all() {
    return Chart.all();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "values.yaml",
        "examples/sequencer.yaml",
        "examples/op-stack.yaml",
        "examples/production.yaml"
      })
  void helmHasNothingToComplainAbout(String example, @TempDir Path directory) throws IOException {
    // This binding of Helm lints a chart only with its own values.yaml.
    var chart = directory.resolve("superblock");
    Chart.copyTo(chart);
    var values = chart.resolve("values.yaml");
    var given = YamlFile.read(Chart.DIRECTORY.resolve(example));
    var all = (ObjectNode) YamlFile.read(values);
    merge(all, given);
    Files.writeString(values, all.toString());
    var result = new Helm(chart).lint().strict().quiet().call();
    assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
  }

  @Test
  void runsEveryServiceInItsWay() {
    var production = Chart.production();
    assertThat(replicas(production))
        .isEqualTo(
            Map.of(
                "StatefulSet sequencer-900", 1,
                "Deployment slot-service", 3,
                "Deployment xt-queue-service", 3,
                "Deployment block-store-service", 3,
                "Deployment superblock-service", 1,
                "StatefulSet sequencer-901", 1,
                "StatefulSet relayer-service", 1,
                "StatefulSet p2p-gateway", 2,
                "Deployment console", 3));
    assertThat(replicas(Chart.render(Chart.DEFAULTS, "devnet.enabled=true")))
        .isEqualTo(replicas(Chart.render(Chart.DEFAULTS)))
        .isEqualTo(Map.of("StatefulSet devnet", 1));
  }

  @Test
  void aGatewayGetsARouteForEachServiceThatLetsEventStreamsLast() {
    var rendered =
        Chart.render(
            Chart.RELEASE,
            List.of(Chart.PRODUCTION, Chart.FEATURES),
            "ingress.hosts[0].host=a.example.org",
            "ingress.hosts[1].host=b.example.org",
            "ingress.hosts[2].host=rpc.example.org",
            "ingress.hosts[2].service=sequencer-901",
            "ingress.tls[0].hosts[0]=*.example.org");

    assertThat(rendered.of("Ingress")).isEmpty();
    assertThat(rendered.of("HTTPRoute")).hasSize(2);
    var route = rendered.named("HTTPRoute", "one-superblock-console").path("spec");
    assertThat(route.at("/parentRefs/0/sectionName").asString()).isEqualTo("https");
    assertThat(route.path("hostnames")).hasToString("[\"a.example.org\",\"b.example.org\"]");
    assertThat(route.at("/rules/0/timeouts/request").asString()).isEqualTo("0s");
    var backend = route.at("/rules/0/backendRefs/0");
    assertThat(rendered.named("Service", backend.path("name").asString()).at("/spec/ports/0/port"))
        .isEqualTo(backend.path("port"));
  }

  @Test
  void aSequencerAloneNeedsNoDatabaseAndCreatesNoTopics() {
    var alone = Chart.render(Chart.SEQUENCER);
    assertThat(replicas(alone)).isEqualTo(Map.of("StatefulSet sequencer-902", 1));
    assertThat(names(alone.of("Job"))).containsExactly("one-superblock-image-check");
    assertThat(alone.toString()).doesNotContainIgnoringCase("postgres");
    assertThat(alone.of("Ingress").toString()).contains("one-superblock-sequencer-902");
  }

  @Test
  void eachOpNodeReachesItsOwnSequencerBeforeThatIsReady() {
    var cluster = Chart.render(Chart.OP_STACK);
    assertThat(replicas(cluster)).isEqualTo(Map.of("StatefulSet sequencer-902", 3));
    assertThat(cluster.of("PodDisruptionBudget")).hasSize(1);
    for (var member = 0; member < 3; member++) {
      var service = cluster.named("Service", "one-superblock-sequencer-902-" + member).path("spec");
      assertThat(service.path("selector").path(POD_INDEX).asString()).isEqualTo("" + member);
      assertThat(service.path("publishNotReadyAddresses").asBoolean()).isTrue();
    }
    assertThat(cluster.of("StatefulSet").getFirst().at("/spec/volumeClaimTemplates")).hasSize(1);
    assertThat(cluster.of("NetworkPolicy").getFirst().at("/spec/ingress/1").toString())
        .contains("engine", "op-node");
  }

  @Test
  void aServicesValuesGoOverTheDefaultsAndReachNoOtherService() {
    var own = new String[] {"@sha256:4444", "LOGGING_FILE_PATH", "/var/log/superblock"};
    var slot = Chart.production().pod("slot-service");
    assertThat(slot.toString()).contains(own).contains("LOGGING_STRUCTURED", "io/zone");
    assertThat(slot.at("/metadata/labels/team").asString()).isEqualTo("rollups");
    assertThat(slot.at("/spec/priorityClassName").asString()).isEqualTo("superblock");
    assertThat(Chart.production().pod("xt-queue-service").toString())
        .contains("registry.example.org/superblock-xt-queue-service:")
        .doesNotContain(own)
        .doesNotContain("slot-service");
  }

  @Test
  void changedValuesReplaceOnlyThePodsThatTheyConcern() {
    var changed = Chart.render(Chart.PRODUCTION, "services.slot-service.config.debug=true");
    var before = Chart.render(Chart.PRODUCTION);
    assertThat(changed.pod("slot-service")).isNotEqualTo(before.pod("slot-service"));
    assertThat(changed.pod("console")).isEqualTo(before.pod("console"));
  }

  @ParameterizedTest
  @CsvSource({"nameOverride=x, one-x", "fullnameOverride=x, x"})
  void namesCanBeReplaced(String value, String prefix) {
    var rendered = Chart.render(Chart.PRODUCTION, value);
    assertThat(names(rendered.manifests())).allMatch(name -> name.startsWith(prefix));
    assertThat(rendered.toString()).doesNotContain("one-superblock");
  }

  @Test
  void onlyWhatHasReplicasHasADisruptionBudget() {
    var budgets = new TreeSet<String>();
    Chart.production().of("PodDisruptionBudget").forEach(each -> budgets.add(component(each)));
    assertThat(budgets)
        .containsExactly(
            "block-store-service", "console", "p2p-gateway", "slot-service", "xt-queue-service");
  }

  @ParameterizedTest
  @MethodSource("all")
  void everythingThatIsNamedIsThere(Chart.Rendered rendered) {
    var configs = names(rendered.of("ConfigMap"));
    var accounts = names(rendered.of("ServiceAccount"));
    for (var workload : rendered.of(WORKLOADS)) {
      var pod = workload.at("/spec/template/spec");
      if (!workload.path("kind").asString().equals("Job")) {
        assertThat(accounts).contains(pod.path("serviceAccountName").asString());
      }
      var volumes = new TreeSet<String>();
      for (var volume : pod.path("volumes")) {
        volumes.add(volume.path("name").asString());
        if (volume.has("configMap")) {
          assertThat(configs).contains(volume.at("/configMap/name").asString());
        }
      }
      for (var claim : workload.at("/spec/volumeClaimTemplates")) {
        volumes.add(Chart.name(claim));
      }
      for (var kind : List.of("containers", "initContainers")) {
        for (var container : pod.path(kind)) {
          for (var mount : container.path("volumeMounts")) {
            assertThat(volumes).as(Chart.name(workload)).contains(mount.path("name").asString());
          }
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("all")
  void everyServiceAndBudgetSelectsAPod(Chart.Rendered rendered) {
    var pods = new TreeSet<String>();
    for (var workload : rendered.of(WORKLOADS)) {
      var labels = workload.at("/spec/template/metadata/labels");
      // A Job's selector is made by Kubernetes.
      if (!workload.path("kind").asString().equals("Job")) {
        assertThat(selects(workload.at("/spec/selector/matchLabels"), labels)).isTrue();
      }
      // Kubernetes numbers the pods of a StatefulSet.
      for (var i = 0; i < workload.at("/spec/replicas").asInt(1); i++) {
        pods.add(((ObjectNode) labels.deepCopy()).put(POD_INDEX, String.valueOf(i)).toString());
      }
    }
    for (var each : rendered.of("Service", "PodDisruptionBudget")) {
      var selector = each.at("/spec/selector");
      var wanted = selector.has("matchLabels") ? selector.path("matchLabels") : selector;
      assertThat(pods)
          .as(Chart.name(each))
          .anyMatch(labels -> selects(wanted, JsonMapper.shared().readTree(labels)));
    }
  }

  @ParameterizedTest
  @MethodSource("all")
  void probesAndServicesUsePortsThatAreOpen(Chart.Rendered rendered) {
    var open = new HashMap<String, Set<String>>();
    for (var workload : rendered.of("Deployment", "StatefulSet")) {
      var container = workload.at("/spec/template/spec/containers/0");
      var ports = new TreeSet<String>();
      for (var port : container.path("ports")) {
        ports.add(port.path("name").asString());
      }
      open.put(component(workload), ports);
      for (var probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
        assertThat(container.has(probe)).as(Chart.name(workload) + " " + probe).isTrue();
        assertThat(ports).contains(container.path(probe).at("/httpGet/port").asString());
      }
    }
    for (var service : rendered.of("Service")) {
      for (var port : service.at("/spec/ports")) {
        assertThat(open.get(service.at("/spec/selector/app.kubernetes.io~1component").asString()))
            .contains(port.path("targetPort").asString());
      }
    }
  }

  /** Two gateways that know each other: neither has a peer before one of them is reached. */
  @Test
  void peersReachAGatewayThatIsNotReady() {
    var service = Chart.production().named("Service", "one-superblock-p2p");
    assertThat(service.at("/spec/publishNotReadyAddresses").asBoolean()).isTrue();
  }

  /** The health groups that probes ask for are those of every service's defaults. */
  @Test
  void probesAskForHealthGroups() throws IOException {
    String defaults;
    try (var in =
        getClass().getResourceAsStream("/network/superblock/service/defaults.properties")) {
      assertThat(in).isNotNull();
      defaults = new String(in.readAllBytes(), UTF_8);
    }
    for (var workload : Chart.production().services()) {
      for (var probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
        var path =
            workload.at("/spec/template/spec/containers/0/" + probe + "/httpGet/path").asString();
        assertThat(path).startsWith("/actuator/health/");
        var group = path.substring("/actuator/health/".length());
        assertThat(defaults).contains("management.endpoint.health.group." + group + ".include");
      }
    }
  }

  @Test
  void aPodGetsOnlyItsOwnKeys() {
    var rendered = Chart.render(Chart.PRODUCTION, "keys.existingSecret=ours");
    assertThat(names(rendered.of("Secret"))).doesNotContain("ours", "one-superblock-keys");
    var slot = rendered.pod("slot-service");
    assertThat(slot.findValue("projected").findValuesAsString("path"))
        .containsExactlyInAnyOrder("slot-service.key", "api-keys");
    assertThat(slot.toString()).contains("ours", "slot-service.jaas").doesNotContain("postgres");
    assertThat(rendered.pod("block-store-service").toString())
        .contains("verifier-902.jwt", "{\"key\":\"password\",\"name\":\"postgres-app\"}");
    assertThat(rendered.pod("console").toString()).doesNotContain("ours");
  }

  @Test
  void theRelayerRunsOnlyIfAskedFor() {
    var without =
        Chart.render(
            Chart.SEQUENCER, "defaults.enabled=true", "postgres.url=postgresql://host/superblock");
    assertThat(replicas(without)).containsKey("Deployment console");
    assertThat(without.toString()).doesNotContain("relayer");
  }

  @Test
  void theRelayerSharesNoKeyWithTheNetwork() {
    var relayer = Chart.production().pod("relayer-service");
    assertThat(relayer.at("/spec/containers/0/env").findValuesAsString("key"))
        .containsExactlyInAnyOrder(
            "relayer-service.keys",
            "relayer-service.api-key",
            "CONFIG_SECRET_0", // the tracing endpoint
            "postgres-username",
            "password",
            "migrator-username",
            "migrator-password");
    assertThat(relayer.findValue("projected").findValuesAsString("path"))
        .containsExactlyInAnyOrder("api-keys", "postgres-ca.crt");
    assertThat(Chart.production().of(WORKLOADS))
        .filteredOn(each -> each.toString().contains("relayer-service.keys"))
        .hasSize(1);
  }

  @Test
  void mountsThePostgresCaThatTheUrlNames() {
    var tls = "?sslmode=verify-full&sslrootcert=/etc/superblock/keys/postgres-ca.crt";
    var release = Chart.render(Chart.PRODUCTION, "postgres.url=postgresql://db/superblock" + tls);

    for (var service : List.of("xt-queue-service", "block-store-service", "relayer-service")) {
      assertThat(release.pod(service).findValue("projected").findValuesAsString("path"))
          .contains("postgres-ca.crt");
    }
  }

  @Test
  void theRelayerIsUnderTheReleasesPolicy() {
    var labels = Chart.production().pod("relayer-service").at("/metadata/labels");
    assertThat(Chart.production().of("NetworkPolicy"))
        .filteredOn(policy -> selects(policy.at("/spec/podSelector/matchLabels"), labels))
        .filteredOn(policy ->
            policy
                .at("/spec/podSelector/matchExpressions")
                .valueStream()
                .allMatch(it ->
                    it.path("values")
                        .valueStream()
                        .anyMatch(labels.path(it.path("key").asString())::equals)))
        .map(Chart::name)
        .containsExactly("one-superblock");
  }

  @Test
  void rulesAndDashboardsAreTheRepositorys() {
    var production = Chart.production();
    assertThat(production.of("PrometheusRule").getFirst().path("spec"))
        .isEqualTo(YamlFile.read(Chart.DIRECTORY.resolve("files/rules.yml")));
    var board = production.named("ConfigMap", "one-superblock-dashboard-slots");
    assertThat(JsonMapper.shared().readTree(board.at("/data/slots.json").asString()))
        .isEqualTo(
            JsonMapper.shared()
                .readTree(YamlFile.text(Chart.DIRECTORY.resolve("files/dashboards/slots.json"))));
  }

  @Test
  void policiesRefuseWhatNobodyAllows() {
    var everybody = Chart.production().named("NetworkPolicy", "one-superblock");
    assertThat(everybody.at("/spec/policyTypes").toString()).contains("Ingress", "Egress");
    assertThat(everybody.at("/spec/ingress").findValuesAsString("port")).containsExactly("http");
    assertThat(everybody.at("/spec/ingress/0/from").toString())
        .contains("ingress")
        .doesNotContain("{}");
    var ports = new TreeSet<Integer>();
    for (var rule : everybody.at("/spec/egress")) {
      for (var port : rule.path("ports")) {
        ports.add(port.path("port").asInt());
      }
    }
    assertThat(ports).containsExactly(53, 443, 4318, 5432, 8080, 8545, 8551, 9093);
  }

  private static Map<String, Integer> replicas(Chart.Rendered rendered) {
    var replicas = new HashMap<String, Integer>();
    for (var each : rendered.services()) {
      replicas.put(
          each.path("kind").asString() + " " + component(each), each.at("/spec/replicas").asInt());
    }
    return replicas;
  }

  private static String component(JsonNode manifest) {
    return manifest.at("/metadata/labels").path("app.kubernetes.io/component").asString();
  }

  private static Set<String> names(List<JsonNode> manifests) {
    var names = new TreeSet<String>();
    manifests.forEach(each -> names.add(Chart.name(each)));
    return names;
  }

  private static boolean selects(JsonNode selector, JsonNode labels) {
    return !selector.isEmpty()
        && selector.properties().stream()
            .allMatch(wanted -> wanted.getValue().equals(labels.path(wanted.getKey())));
  }

  /** As Helm lays values over the chart's. */
  private static void merge(ObjectNode values, JsonNode given) {
    given
        .properties()
        .forEach(each -> {
          if (values.path(each.getKey()) instanceof ObjectNode deeper
              && each.getValue().isObject()) {
            merge(deeper, each.getValue());
          } else {
            values.set(each.getKey(), each.getValue());
          }
        });
  }
}
