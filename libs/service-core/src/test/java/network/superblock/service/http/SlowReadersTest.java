package network.superblock.service.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServer;

/** The sequencer's {@code PublicCallsIT} covers the limit on bytes. */
@Timeout(60)
class SlowReadersTest {

  @Test
  void closesAConnectionThatDoesNotReadInTime() throws Exception {
    var readers = new SlowReaders(Long.MAX_VALUE, Duration.ofMillis(100));
    var closed = new CompletableFuture<Boolean>();
    var server =
        readers
            .apply(HttpServer.create().host("127.0.0.1"))
            .doOnConnection(
                each -> each.channel().closeFuture().addListener(_ -> closed.complete(true)))
            .handle((_, response) -> response.sendByteArray(Mono.just(new byte[16 << 20])))
            .bindNow();
    try (var socket = new Socket()) {
      socket.setReceiveBufferSize(4096);
      socket.connect(server.address());
      socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(US_ASCII));

      closed.get();
      await().forever().until(() -> readers.unsentBytes() == 0);
    } finally {
      server.disposeNow();
    }
  }
}
