package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import network.superblock.service.lifecycle.Failures;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A broker whose certificate ended on 2 January 2025, as far as a client gets with it: to the
 * handshake. Its authority is valid for a hundred years.
 */
@Timeout(60)
class ExpiredCertificateTest {

  private static final char[] PASSWORD = "expired".toCharArray();

  @Test
  void isNamedWithWhatToDo() throws Exception {
    try (var server = listen()) {
      var _ = Thread.ofVirtual().start(() -> greet(server));
      var login =
          Map.<String, Object>of(
              "bootstrap.servers",
              "127.0.0.1:" + server.getLocalPort(),
              "security.protocol",
              "SSL",
              "ssl.truststore.type",
              "PEM",
              "ssl.truststore.location",
              resource("ca.pem").toString());
      try (var admin = Admin.create(login)) {
        var failure = catchThrowable(() -> admin.describeCluster().clusterId().get());
        assertThat(Failures.describe(failure))
            .contains("the certificate has expired: renew it in its Secret and restart");
      }
    }
  }

  private static SSLServerSocket listen() throws Exception {
    var store = KeyStore.getInstance(resource("server.p12").toFile(), PASSWORD);
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, PASSWORD);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return (SSLServerSocket)
        context
            .getServerSocketFactory()
            .createServerSocket(0, 10, InetAddress.getLoopbackAddress());
  }

  /** Until the socket is closed; each client leaves as soon as it has seen the certificate. */
  private static void greet(SSLServerSocket server) {
    while (!server.isClosed()) {
      try (var client = (SSLSocket) server.accept()) {
        client.startHandshake();
      } catch (IOException _) {
        // As it should be.
      }
    }
  }

  private static Path resource(String name) throws Exception {
    var url = ExpiredCertificateTest.class.getResource("/expired/" + name);
    return Path.of(Objects.requireNonNull(url).toURI());
  }
}
