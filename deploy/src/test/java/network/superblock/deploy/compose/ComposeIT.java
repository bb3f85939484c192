package network.superblock.deploy.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import network.superblock.deploy.Programs;
import network.superblock.deploy.YamlFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks the compose file's form. ComposeNetworkIT runs its network. */
class ComposeIT {

  private static final Path ROOT = Path.of("..");
  private static final JsonNode SERVICES =
      YamlFile.read(ROOT.resolve("docker-compose.yml")).path("services");

  @Test
  @Tag("acceptance")
  void dockerComposeReadsIt() throws IOException {
    var ended = Programs.run(ROOT, "docker-compose", "config", "--quiet");
    assertThat(ended.code()).as(ended.output()).isZero();
  }

  @Test
  void mountedFilesExistAndPortsStayOnThisMachine() {
    for (var service : SERVICES) {
      for (var volume : service.path("volumes")) {
        if (volume.asString().startsWith("./")) {
          assertThat(ROOT.resolve(volume.asString().split(":", 2)[0])).exists();
        }
      }
      for (var port : service.path("ports")) {
        assertThat(port.asString()).startsWith("127.0.0.1:");
      }
      if (service.has("build")) {
        assertThat(service.path("read_only").asBoolean()).isTrue();
      }
    }
  }

  @Test
  void everyServerComesBackWithDocker() {
    assertThat(SERVICES.properties())
        .filteredOn(
            service -> !service.getValue().path("restart").asString("").equals("unless-stopped"))
        .map(service -> service.getKey())
        .containsExactly("contracts");
  }

  /** A volume without a name is not found again after {@code docker-compose down}. */
  @Test
  void everyPartWithDataHasAVolumeOfItsName() {
    var named = new ArrayList<String>();
    for (var service : SERVICES.properties()) {
      for (var volume : service.getValue().path("volumes")) {
        if (!volume.asString().startsWith("./")) {
          assertThat(volume.asString()).startsWith(service.getKey() + ":/");
          named.add(service.getKey());
        }
      }
    }
    assertThat(named).contains("kafka", "postgres", "l1", "rollup-a", "rollup-b", "p2p-gateway");
  }

  @Test
  void prometheusAsksEveryService() {
    var targets = YamlFile.read(Path.of("prometheus/prometheus.yml")).findValue("targets");
    assertThat(SERVICES.properties())
        .filteredOn(service -> service.getValue().path("build").has("args"))
        .map(service -> service.getKey() + ":8080")
        .containsExactlyInAnyOrderElementsOf(
            targets.valueStream().map(JsonNode::asString).toList());
  }
}
