package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.github.resilience4j.ratelimiter.RateLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiJson;
import network.superblock.protocol.queue.CallerName;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.service.security.Caller;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpHeaders;

class RollupNodesTest {

  @Test
  void aSequencerThatIsCalledDirectlyGetsTheWalletsAddressButNoApiKey() throws IOException {
    var requests = new CopyOnWriteArrayList<String>();
    var server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              try (exchange) {
                var headers = exchange.getRequestHeaders();
                requests.add(
                    String.join(
                        " ",
                        exchange.getRequestURI().getPath(),
                        headers.getFirst("Authorization"),
                        headers.getFirst("X-Forwarded-For")));
                var id = ApiJson.MAPPER.readTree(exchange.getRequestBody()).get("id");
                exchange.sendResponseHeaders(200, 0);
                ApiJson.MAPPER.writeValue(
                    exchange.getResponseBody(), Map.of("id", id, "result", "0x1"));
              }
            });
    server.start();
    try {
      var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
      var nodes =
          new RollupNodes(
              Samples.settings(url, Map.of(Samples.B.value(), url), List.of(Samples.key(1))));
      var identity = new HttpHeaders();
      identity.set("X-Forwarded-For", "192.0.2.1");
      identity.setBearerAuth("the wallet's key");
      var wallet =
          new Caller(
              CallerName.parse("192.0.2.1"), RateLimiter.ofDefaults("test"), true, identity, false);
      for (var chain : List.of(Samples.A, Samples.B)) {
        nodes.call(chain, "eth_blockNumber");
        ScopedValue.where(RollupNodes.WALLET, wallet)
            .run(() -> nodes.call(chain, "eth_blockNumber"));
      }
    } finally {
      server.stop(0);
    }

    assertThat(requests)
        .containsExactly(
            "/rpc/901 Bearer secret null",
            "/rpc/901 null 192.0.2.1",
            "/ null null",
            "/ null 192.0.2.1,192.0.2.1");
  }
}
