package network.superblock.service.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

@Timeout(60)
class IdleConnectionsTest {

  private static final String END = " HTTP/1.1\r\nHost: x\r\n\r\n";

  private final List<Socket> sockets = new ArrayList<>();
  private final Semaphore accepted = new Semaphore(0);
  private final Sinks.Many<String> events = Sinks.many().replay().all();
  private DisposableServer server = serverFor(1);

  private DisposableServer serverFor(int limit) {
    return new IdleConnections(limit)
        .apply(HttpServer.create().host("127.0.0.1"))
        .doOnChannelInit((_, _, _) -> accepted.release())
        .route(routes ->
            routes
                .get("/now", (_, response) -> response.sendString(Mono.just("now")))
                .get("/events", (_, response) -> response.sendString(events.asFlux()))
                .ws("/socket", (_, socket) -> socket.sendString(events.asFlux())))
        .bindNow();
  }

  @AfterEach
  void close() throws IOException {
    for (var socket : sockets) {
      socket.close();
    }
    server.disposeNow();
  }

  @Test
  void aNewConnectionReplacesOneThatIsSilentOrHasUnfinishedHeaders() throws Exception {
    var silent = send("");
    var slow = send("GET /now HTTP/1.1\r\nHost:");
    assertThat(isClosed(silent)).isTrue();

    readUntil(send("GET /now" + END), "now");

    assertThat(isClosed(slow)).isTrue();
  }

  @Test
  void anAddressWithManyConnectionsLosesOnlyItsOwn() throws Exception {
    server.disposeNow();
    server = serverFor(3);
    var slow = sendFrom("127.0.0.2", "GET /now");

    var first = send("");
    for (var i = 0; i < 10; i++) {
      send("");
    }

    assertThat(isClosed(first)).isTrue();
    slow.getOutputStream().write(END.getBytes(US_ASCII));
    readUntil(slow, "now");
  }

  @Test
  void aConnectionIsIdleAgainAfterItsResponse() throws Exception {
    var first = send("GET /events" + END);
    events.tryEmitNext("last").orThrow();
    readUntil(first, "last");
    var silent = send("");

    events.tryEmitComplete().orThrow();

    assertThat(isClosed(silent)).isTrue();
  }

  @Test
  void aStreamAndAWebSocketAreNotIdle() throws Exception {
    events.tryEmitNext("first").orThrow();
    var stream = send("GET /events" + END);
    readUntil(stream, "first");
    var webSocket =
        send(
            """
            GET /socket HTTP/1.1\r
            Host: x\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
            \r
            """);
    readUntil(webSocket, "first");
    var silent = send("");
    send("");
    assertThat(isClosed(silent)).isTrue();

    events.tryEmitNext("second").orThrow();

    readUntil(stream, "second");
    readUntil(webSocket, "second");
  }

  private Socket send(String text) throws IOException, InterruptedException {
    return sendFrom("127.0.0.1", text);
  }

  private Socket sendFrom(String address, String text) throws IOException, InterruptedException {
    var socket = new Socket();
    socket.bind(new InetSocketAddress(address, 0));
    sockets.add(socket);
    socket.setSoTimeout(20_000);
    socket.connect(server.address());
    accepted.acquire();
    socket.getOutputStream().write(text.getBytes(US_ASCII));
    return socket;
  }

  private static void readUntil(Socket socket, String end) throws IOException {
    var text = new StringBuilder();
    while (!text.toString().endsWith(end)) {
      var next = socket.getInputStream().read();
      assertThat(next).as("the connection is open after %s", text).isNotNegative();
      text.append((char) next);
    }
  }

  /** Waits for the end of the input. Closing a socket with unread bytes resets the connection. */
  private static boolean isClosed(Socket socket) throws IOException {
    try {
      return socket.getInputStream().read() < 0;
    } catch (SocketException _) {
      return true;
    }
  }
}
