package network.superblock.deploy.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import network.superblock.deploy.Programs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthCheckTest {

  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  @ParameterizedTest
  @CsvSource({"200, 0", "503, 1"})
  void theHealthCheckAsksForReadiness(int status, int code) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> exchange.sendResponseHeaders(404, -1));
    server.createContext(
        "/actuator/health/readiness",
        exchange -> {
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    server.start();
    try {
      assertThat(healthCheck(server.getAddress().getPort())).isEqualTo(code);
    } finally {
      server.stop(0);
    }
  }

  @Test
  void aServiceThatDoesNotListenIsNotHealthy() throws IOException {
    // A port that no service has.
    assertThat(healthCheck(1)).isEqualTo(1);
  }

  private static int healthCheck(int port) throws IOException {
    var script = ROOT.resolve("deploy/images/healthcheck.sh").toString();
    var command =
        List.of("env", "SERVER_PORT=" + port, "bash", script, "/actuator/health/readiness");
    return Programs.runAnyway(ROOT, command).code();
  }
}
