package network.superblock.acceptance.startup;

import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.cli.SuperblockCommand;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.service.Program;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.service.SharedJvm;
import network.superblock.embedded.Port;
import network.superblock.embedded.ProcessWatchdog;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.embedded.postgres.EmbeddedPostgres;
import network.superblock.embedded.postgres.PostgresOptions;
import network.superblock.ethereum.ChainId;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the compose file's commands and settings without containers: each host gets a free port. */
@Timeout(600)
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
class ComposeNetworkIT {

  private static final Pattern ADDRESS = Pattern.compile("([-a-z0-9.]*):(\\d{4,5})\\b");

  @TempDir private Path directory = Path.of("");
  private final Map<String, Port> ports = new TreeMap<>();
  private final ShutdownSequence parts = new ShutdownSequence();

  @Test
  void aDemoBecomesFinal() throws Exception {
    Object file = new Yaml().load(Files.readString(Path.of("../../docker-compose.yml")));
    var services = JsonMapper.shared().<JsonNode>valueToTree(file).path("services");
    var console = new RawHttp(port("console:8080").http());
    try (parts) {
      for (var chain : List.of("l1", "rollup-a", "rollup-b")) {
        startAnvil(chain, services.path(chain));
      }
      startKafka(services.at("/kafka/environment"));
      parts.add(
          "postgres",
          EmbeddedPostgres.start(PostgresOptions.temporary().on(port("postgres:5432"))));
      run(services.at("/contracts/command").asString());
      for (var service : services.properties()) {
        if (service.getValue().path("build").has("args")) {
          startService(service.getKey(), service.getValue());
        }
      }
      await()
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofSeconds(1))
          .ignoreExceptions()
          .untilAsserted(() -> {
            var readiness = console.get("/api/v1/network/readiness");
            assertThat(readiness.status()).as("%s", readiness).isEqualTo(200);
            for (var name : List.of("sequencer-a", "sequencer-b")) {
              var sequencer = clientAt(port(name + ":8080").http()).sequencer();
              assertThat(sequencer.report().outOfSync()).isEmpty();
            }
          });

      run("demo pingpong --url http://console:8080");

      var gateway = clientAt(port("p2p-gateway:8080").http()).gateway();
      for (var chain : List.of(77777, 88888)) {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> !gateway.commitments(new ChainId(chain), 0, null, null).items().isEmpty());
      }
    }
  }

  private void startAnvil(String name, JsonNode service) throws IOException {
    var port = port(name + ":8545");
    var line =
        (service.path("entrypoint").asString() + " " + service.path("command").asString())
            .replace("0.0.0.0 --port 8545", "127.0.0.1 --port " + port.number())
            .replace(
                "/var/lib/superblock", Files.createDirectory(directory.resolve(name)).toString());
    var path = "PATH=../../contracts/node_modules/@foundry-rs/anvil-linux-amd64/bin:$PATH";
    var anvil =
        new ProcessBuilder("sh", "-c", path + "; exec " + line)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve(name + ".log").toFile())
            .start();
    parts.add(name, ProcessWatchdog.on(anvil.toHandle(), "KILL"));
    parts.<AutoCloseable>add(name, () -> anvil.destroyForcibly().waitFor());
    var node = new NodeClient(port.http());
    await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(node::chain);
  }

  private void startKafka(JsonNode variables) {
    var settings = new TreeMap<String, String>();
    variables.forEachEntry((name, value) ->
        settings.put(
            name.substring("KAFKA_".length()).toLowerCase(Locale.ROOT).replace('_', '.'),
            local(ADDRESS.matcher(value.asString()).replaceAll("kafka:$2"))));
    settings.remove("log.dirs");
    parts.add(
        "kafka",
        EmbeddedKafka.start(KafkaOptions.temporary().on(port("kafka:9092")).with(settings)));
  }

  /** Gives the service the settings that the Dockerfile gives it, and a volume of its own. */
  private void startService(String name, JsonNode service) throws IOException {
    var volume = Files.createDirectory(directory.resolve(name));
    var config = Files.readString(Path.of("../../deploy/compose/services.yml"));
    var file =
        Files.writeString(
            directory.resolve(name + ".yml"),
            local(config.replace("/var/lib/superblock", volume.toString())));
    var module = service.at("/build/args/0").asString().replace("SERVICE=", "");
    var port = port(name + ":8080");
    var settings =
        new TreeMap<>(
            Map.of(
                "server.port",
                "" + port.number(),
                "server.address",
                "127.0.0.1",
                "spring.profiles.default",
                module,
                "spring.config.additional-location",
                "file:" + file));
    if (name.equals("p2p-gateway")) {
      settings.put("gateway.listen", "/ip4/127.0.0.1/tcp/0");
    }
    if (service.has("command")) {
      var option = service.path("command").asString().substring(2).split("=", 2);
      settings.put(option[0], option[1]);
    }
    var program = Program.valueOf(module.toUpperCase(Locale.ROOT).replace('-', '_'));
    parts.add(name, new SharedJvm().start(new ServiceSpec(name, program, port, settings), _ -> {}));
  }

  private void run(String line) {
    var output = new StringWriter();
    var writer = new PrintWriter(output);
    var arguments = local(line).split(" ", -1);
    var code = SuperblockCommand.commandLine().setOut(writer).setErr(writer).execute(arguments);
    assertThat(code).as(output.toString()).isZero();
  }

  private String local(String text) {
    return ADDRESS.matcher(text).replaceAll(found -> "127.0.0.1:" + port(found.group()).number());
  }

  private Port port(String address) {
    return ports.computeIfAbsent(address, _ -> Port.findFree());
  }
}
