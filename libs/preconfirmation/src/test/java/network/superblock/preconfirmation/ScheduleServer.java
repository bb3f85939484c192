package network.superblock.preconfirmation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Publishes a schedule on loopback, as a test wants it. */
final class ScheduleServer implements AutoCloseable {

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final List<String> followedFrom = new CopyOnWriteArrayList<>();
  private final AtomicInteger readings = new AtomicInteger();
  private volatile String schedule;

  /** On {@code port}, or on any with 0. */
  ScheduleServer(int port, String schedule) {
    this.schedule = schedule;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::respond);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + port() + "/schedule?chain=1");
  }

  void publish(String json) {
    schedule = json;
  }

  /** On the stream that is open, or on the next. */
  synchronized void send(String bytes) {
    events.add(bytes);
  }

  /** The ids of events after which it was asked to go on. */
  List<String> followedFrom() {
    return followedFrom;
  }

  int readings() {
    return readings.get();
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (exchange.getRequestHeaders().getFirst("Accept").equals("text/event-stream")) {
        stream(exchange);
      } else {
        readings.incrementAndGet();
        var body = schedule.getBytes(UTF_8);
        exchange.sendResponseHeaders(schedule.isEmpty() ? 503 : 200, Math.max(body.length, 1));
        exchange.getResponseBody().write(body.length == 0 ? new byte[1] : body);
      }
    }
  }

  /** Whoever opens a stream has given up the one before. */
  private synchronized BlockingQueue<String> takeOver() {
    var mine = new LinkedBlockingQueue<String>();
    events.drainTo(mine);
    events = mine;
    return mine;
  }

  private void stream(HttpExchange exchange) throws IOException {
    var mine = takeOver();
    followedFrom.add(exchange.getRequestHeaders().getFirst("Last-Event-ID"));
    exchange.getResponseHeaders().add("Content-Type", "text/event-stream;charset=UTF-8");
    exchange.sendResponseHeaders(200, 0);
    try {
      while (true) {
        exchange.getResponseBody().write(mine.take().getBytes(UTF_8));
        exchange.getResponseBody().flush();
      }
    } catch (InterruptedException _) {
      // Closed.
    }
  }
}
