package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtSubmission;
import network.superblock.devnet.demo.Demo;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Holds the network against its OpenAPI document. It pauses the admission, so it runs alone. */
@Timeout(400)
@WholeNetwork
class OpenApiIT {

  private static final String DOCUMENT = "/api/v1/openapi.json";
  private static final Path COPY = Path.of("../../docs/openapi.json");
  private static final Path FILES = Path.of("src/test/openapi").toAbsolutePath();

  private final TestDevnet network;
  private final RawHttp console;
  private final Path folder;

  OpenApiIT(TestDevnet network, @TempDir Path folder) {
    this.network = network;
    this.console = new RawHttp(network.devnet().endpoints().console());
    this.folder = folder;
  }

  @Test
  void theRepositoryHasTheServedDocument() throws IOException {
    var served = console.get(DOCUMENT).json().toPrettyString() + "\n";
    if ("write".equals(System.getProperty("openapi"))) {
      Files.writeString(COPY, served);
    }
    assertThat(COPY).as("run this test with -Dopenapi=write").hasContent(served);
  }

  @Test
  void theResponsesAndEventsOfRealXtsFitTheDocument() throws Exception {
    check(
        "python3",
        FILES + "/real_responses.py",
        console.base().toString(),
        signed(Demo.PINGPONG),
        signed(Demo.BRIDGE_NO_FUNDS));
  }

  @Test
  @Tag("nightly")
  void schemathesisFindsNoResponseThatBreaksTheDocument() throws Exception {
    check(
        "schemathesis",
        "--config-file",
        FILES + "/schemathesis.toml",
        "run",
        console.base() + DOCUMENT);
  }

  private String signed(Demo demo) {
    return ApiJson.MAPPER.writeValueAsString(
        XtSubmission.of(network.sign(demo, network.newUser())));
  }

  private void check(String... command) throws Exception {
    assumeTrue(
        succeeds("sh", "-c", "command -v schemathesis"),
        "schemathesis is missing: pip install -r src/test/openapi/requirements.txt");
    var succeeded = succeeds(command);
    var output = Files.readString(folder.resolve("output"));
    assertThat(succeeded).as("%s", output).isTrue();
    System.out.println(output);
  }

  private boolean succeeds(String... command) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
    builder.environment().put("PYTHONHASHSEED", "0");
    var process = builder.start();
    try {
      return process.waitFor(Duration.ofMinutes(5)) && process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
  }
}
