package network.superblock.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.superblock.cli.audit.domain.Observation;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.cli.audit.domain.Observation.Level;

/**
 * Serves the latest audit report to Prometheus, at the same path as the services. Hand-written
 * because the CLI has neither Spring nor Micrometer. Thread-safe.
 */
final class AuditMetrics implements AutoCloseable {

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private volatile String text =
      textOf(new Audit.Report(List.of(new Observation(Kind.UNREAD, "")), 0, true, ""));

  /**
   * Starts the audit's metrics server on all interfaces.
   *
   * @throws IOException if the port is taken
   */
  AuditMetrics(int port) throws IOException {
    server = HttpServer.create(new InetSocketAddress(port), 0);
    server.createContext("/actuator/prometheus", this::respond);
    server.setExecutor(threads);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  void show(Audit.Report report) {
    text = textOf(report);
  }

  private static String textOf(Audit.Report report) {
    var lines = new StringBuilder("# TYPE superblock_audit_findings gauge\n");
    for (var kind : Kind.values()) {
      if (kind.level() == Level.FINDING) {
        var count = report.observations().stream().filter(each -> each.kind() == kind).count();
        lines.append(
            "superblock_audit_findings{finding=\"%s\"} %d\n".formatted(kind.label(), count));
      }
    }
    return lines
        .append("# TYPE superblock_audit_unchecked gauge\n")
        .append("superblock_audit_unchecked " + report.count(Level.UNCHECKED) + "\n")
        .append("# TYPE superblock_audit_heads_total counter\n")
        .append("superblock_audit_heads_total " + report.checkedHeads() + "\n")
        .toString();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = text.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
