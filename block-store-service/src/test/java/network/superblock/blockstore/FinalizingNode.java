package network.superblock.blockstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import network.superblock.ethereum.block.BlockRef;
import tools.jackson.databind.json.JsonMapper;

/** A rollup's node that names the block as finalized that a test has chosen. */
final class FinalizingNode implements AutoCloseable {
  private final HttpServer server;
  private volatile String finalized = "null";

  FinalizingNode() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var id = JsonMapper.shared().readTree(exchange.getRequestBody()).path("id");
            var response =
                "{\"jsonrpc\":\"2.0\",\"id\":%s,\"result\":%s}"
                    .formatted(id, finalized)
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
          }
        });
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  void finalizes(BlockRef block) {
    finalized =
        "{\"number\":\"0x%x\",\"hash\":\"%s\"}".formatted(block.number().value(), block.hash());
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
