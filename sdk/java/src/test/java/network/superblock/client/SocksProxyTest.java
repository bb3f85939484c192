package network.superblock.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import network.superblock.api.xt.AdmissionReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls the API through a SOCKS 5 proxy that also plays the server. */
@Timeout(60)
class SocksProxyTest {

  private static final String BODY = "{\"paused\": true, \"traffic\": \"OPEN\"}";

  @AutoClose
  private final ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

  private final SuperblockClient client;

  SocksProxyTest() throws IOException {
    proxy.setSoTimeout(20_000);
    System.setProperty("socksProxyHost", proxy.getInetAddress().getHostAddress());
    System.setProperty("socksProxyPort", Integer.toString(proxy.getLocalPort()));
    client = new SuperblockClient(URI.create("http://network.invalid"));
  }

  @AfterEach
  void forgetProxy() {
    System.clearProperty("socksProxyHost");
    System.clearProperty("socksProxyPort");
  }

  @Test
  void aConnectionIsReusedUntilTheProxyClosesIt() throws IOException {
    var first = read();
    try (var connection = accept()) {
      respond(connection, first);
      respond(connection, read());
    }

    var afterClose = read();

    try (var connection = accept()) {
      respond(connection, afterClose);
    }
  }

  private CompletableFuture<AdmissionReport> read() {
    return CompletableFuture.supplyAsync(client.xts()::admission, Thread::startVirtualThread);
  }

  /** Accepts a connection, and completes the handshake of RFC 1928 for a domain name. */
  private Socket accept() throws IOException {
    var connection = proxy.accept();
    var in = connection.getInputStream();
    in.skipNBytes(1);
    in.skipNBytes(in.read());
    connection.getOutputStream().write(new byte[] {5, 0});
    in.skipNBytes(4);
    in.skipNBytes(in.read() + 2L);
    connection.getOutputStream().write(new byte[] {5, 0, 0, 1, 0, 0, 0, 0, 0, 0});
    return connection;
  }

  private static void respond(Socket connection, CompletableFuture<AdmissionReport> call)
      throws IOException {
    var request = new StringBuilder();
    while (request.indexOf("\r\n\r\n") < 0) {
      var next = connection.getInputStream().read();
      assertThat(next).as("the request's next byte").isNotNegative();
      request.append((char) next);
    }
    var response =
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(BODY.length(), BODY);
    connection.getOutputStream().write(response.getBytes(UTF_8));
    assertThat(call.join().paused()).isTrue();
  }
}
