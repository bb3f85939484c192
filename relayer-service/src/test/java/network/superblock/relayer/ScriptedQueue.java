package network.superblock.relayer;

import static java.util.Objects.requireNonNull;
import static network.superblock.relayer.Samples.SIGNED;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.ApiJson;
import network.superblock.api.Problem;
import network.superblock.api.order.RelayHeaders;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;

/** An HTTP server that plays the xT queue, and responds as the test has set its fields. */
final class ScriptedQueue implements AutoCloseable {

  /** The requests so far: the last path segment, the caller's header and the user's header. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  final Map<XtId, StatusName> statuses = new ConcurrentHashMap<>();
  final Set<Address> emptyOnB = ConcurrentHashMap.newKeySet();
  volatile long feeCap = 10;
  volatile boolean isSick;

  /** Requests whose path ends with this segment get a 503. */
  volatile String overloaded = "";

  private final HttpServer server;

  ScriptedQueue() {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try {
      server = HttpServer.create(address, 0, "/", this::serve);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    var call = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    var headers = exchange.getRequestHeaders();
    calls.add(
        String.join(
            " ", call, headers.getFirst(RelayHeaders.CALLER), headers.getFirst(RelayHeaders.USER)));
    var request = exchange.getRequestBody().readAllBytes();
    Object response =
        call.equals(overloaded)
            ? problem("overloaded", 503)
            : switch (call) {
              case "prepare" -> prepare(ApiJson.MAPPER.readValue(request, UnsignedXt.class));
              case "xts" -> new StatusResponse(new XtId(SIGNED.id()), StatusName.QUEUED);
              case "statuses" ->
                  statuses.entrySet().stream()
                      .map(it -> new StatusResponse(it.getKey(), it.getValue()))
                      .toList();
              default -> problem("not-found", 404);
            };
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");

      exchange.sendResponseHeaders(response instanceof Problem it ? it.status() : 200, 0);
      exchange.getResponseBody().write(ApiJson.MAPPER.writeValueAsBytes(response));
    }
  }

  private static Problem problem(String name, int status) {
    return new Problem(Problem.TYPE_PREFIX + name, name, status, "Later", null, null, null);
  }

  private Object prepare(UnsignedXt xt) {
    if (emptyOnB.contains(requireNonNull(xt.serveFrom()))) {
      return PreparedXt.refused(
          new XtReason(
              XtReason.Kind.VOTED_DOWN,
              "insufficient funds",
              List.of(Samples.B),
              VoteRefusal.Cause.INVALID_TRANSACTION,
              null,
              null,
              null,
              null,
              null,
              null));
    }
    return isSick
        ? problem("sequencer-declined", 502)
        : OrderXtsTest.prepared(xt, feeCap, List.of());
  }
}
