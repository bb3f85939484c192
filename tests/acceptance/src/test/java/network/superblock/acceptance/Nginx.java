package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.embedded.Port;

/**
 * Runs nginx with TLS in front of an address. It has no setting for us, as on an operator's first
 * day.
 */
final class Nginx implements AutoCloseable {

  private static final String PROGRAM = "/usr/sbin/nginx";
  private static final String START =
      """
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 -keyout tls.key -out tls.crt
      exec "$0" -e stderr -p "$PWD" -c nginx.conf
      """;

  private final Port port = Port.findFree();
  private final Path folder;
  private final Process process;

  Nginx(Path folder, URI upstream) throws IOException {
    assumeTrue(Files.isExecutable(Path.of(PROGRAM)), "nginx is missing: see CONTRIBUTING.md");
    this.folder = folder;
    Files.writeString(folder.resolve("nginx.conf"), settings(upstream));
    var log = folder.resolve("log");
    this.process =
        new ProcessBuilder("sh", "-ec", START, PROGRAM)
            .directory(folder.toFile())
            .redirectError(log.toFile())
            .start();
    Await.within(TestDevnet.LIMIT)
        .until(() -> !process.isAlive() || Files.exists(folder.resolve("nginx.pid")));
    assertThat(process.isAlive()).as("%s", Files.readString(log)).isTrue();
  }

  private String settings(URI upstream) {
    return """
    daemon off; master_process off; pid nginx.pid;
    events {}
    http {
      access_log off;
      client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
      server {
        listen %s ssl;
        ssl_certificate tls.crt; ssl_certificate_key tls.key;
        location / { proxy_pass %s; }
      }
    }
    """
        .formatted(port.address(), upstream);
  }

  String url() {
    return "https://" + port.address();
  }

  Path certificate() {
    return folder.resolve("tls.crt");
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
