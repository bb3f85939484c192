package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.service.jsonrpc.CallTrace;
import org.slf4j.LoggerFactory;

/** Collects the {@link CallTrace} of the services in this JVM. */
final class TracedCalls extends AppenderBase<ILoggingEvent> {

  /** A JSON-RPC call that a service has made for a caller. */
  record Call(String caller, String method, String node) {}

  private final List<Call> calls = new CopyOnWriteArrayList<>();

  private TracedCalls() {}

  /** Runs a request, and returns the calls that the services have made meanwhile. */
  static List<Call> during(Runnable request) {
    var log = (Logger) LoggerFactory.getLogger(CallTrace.class);
    var trace = new TracedCalls();
    trace.setContext(log.getLoggerContext());
    trace.start();
    log.addAppender(trace);
    log.setLevel(Level.TRACE);
    try {
      request.run();
      return List.copyOf(trace.calls);
    } finally {
      log.setLevel(null);
      log.detachAppender(trace);
    }
  }

  @Override
  protected void append(ILoggingEvent event) {
    var words = requireNonNull(event.getArgumentArray());
    calls.add(new Call((String) words[0], (String) words[1], (String) words[2]));
  }
}
