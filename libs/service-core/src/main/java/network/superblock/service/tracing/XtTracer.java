package network.superblock.service.tracing;

import static java.util.Objects.requireNonNull;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import network.superblock.messages.MessageType;
import network.superblock.messages.Topic;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentLruCache;

/**
 * Records one trace for each xT. The root span is the xT's admission to the queue, and each Kafka
 * record about the xT adds a span for its writer and for every reader. Spring Kafka's own tracing
 * is unsuitable, because it puts a record into only one trace, while a block may hold many xTs.
 */
public final class XtTracer {

  // Trace at most this many xTs per Kafka record, or a large block would flood the trace collector.
  private static final int XTS_PER_RECORD = 32;
  // Kafka records older than this are not traced, because a restarted service replays records that
  // were traced already.
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private static final TextMapPropagator W3C = W3CTraceContextPropagator.getInstance();
  private static final String TRACE_PARENT = "traceparent";
  private static final TextMapGetter<String> ONLY_TRACE_PARENT =
      (header, name) -> name.equals(TRACE_PARENT) ? header : null;

  private final @Nullable Tracer tracer;
  private final InstantSource clock;
  private final MessageXts subjects = new MessageXts();
  private final ConcurrentLruCache<XtId, AtomicReference<SpanContext>> latest =
      new ConcurrentLruCache<>(4096, xt -> new AtomicReference<>(RootIds.root(xt)));

  /** The open tracing spans of a record that Kafka has not acknowledged yet. */
  public record SendSpans(List<Span> spans) {

    /** Returns the Kafka record's W3C traceparent header, if it belongs to exactly one xT. */
    public Optional<String> traceParent() {
      if (spans.size() != 1) {
        return Optional.empty();
      }
      var headers = new HashMap<String, String>();
      W3C.inject(
          Context.root().with(spans.getFirst()),
          headers,
          (_, name, value) -> headers.put(name, value));
      return Optional.ofNullable(headers.get(TRACE_PARENT));
    }

    public void ended(@Nullable Throwable failure) {
      for (var span : spans) {
        if (failure != null) {
          span.recordException(failure).setStatus(StatusCode.ERROR);
        }
        span.end();
      }
    }
  }

  XtTracer(@Nullable Tracer tracer, InstantSource clock) {
    this.tracer = tracer;
    this.clock = clock;
  }

  public static XtTracer off() {
    return new XtTracer(null, () -> Instant.EPOCH);
  }

  /** Returns an xT's OpenTelemetry trace id, as 32 hex digits. */
  public static String traceIdOf(XtId xt) {
    return RootIds.root(xt).getTraceId();
  }

  /** Records the root span of an xT's trace, from the arrival of its submission until now. */
  public void admitted(XtId xt, Instant since) {
    if (tracer == null) {
      return;
    }
    var root = builder(xt, "admit xt", SpanKind.SERVER).setNoParent().setStartTimestamp(since);
    var span = RootIds.rootOf(xt, root::startSpan);
    span.end(clock.instant());
    latest.get(xt).set(span.getSpanContext());
  }

  /** Starts a tracing span for each xT in a record that is about to be sent to Kafka. */
  public SendSpans sending(Topic topic, ProtocolMessage message) {
    return new SendSpans(
        xtsOf(message)
            .map(xt -> start(xt, Optional.empty(), SpanKind.PRODUCER, topic, message))
            .toList());
  }

  /** Records a tracing span for each xT in a Kafka record that was received and verified. */
  public void received(
      Topic topic, ProtocolMessage message, Instant written, Optional<String> traceParent) {
    var xts = xtsOf(message);
    if (written.isBefore(clock.instant().minus(MAX_AGE))) {
      return;
    }
    xts.forEach(xt -> start(xt, traceParent, SpanKind.CONSUMER, topic, message).end());
  }

  private Stream<XtId> xtsOf(ProtocolMessage message) {
    return tracer == null ? Stream.empty() : subjects.of(message).stream().limit(XTS_PER_RECORD);
  }

  private Span start(
      XtId xt, Optional<String> traceParent, SpanKind kind, Topic topic, ProtocolMessage message) {
    var last = latest.get(xt);
    var parent = traceParent.flatMap(header -> parentIn(header, xt)).orElseGet(last::get);
    var verb = kind == SpanKind.PRODUCER ? "send " : "receive ";
    var span =
        builder(xt, verb + MessageType.of(message).wireName(), kind)
            .setParent(Context.root().with(Span.wrap(parent)))
            .setAttribute("messaging.system", "kafka")
            .setAttribute("messaging.destination.name", topic.topicName())
            .startSpan();
    last.set(span.getSpanContext());
    return span;
  }

  /** Parses a W3C {@code traceparent} header; empty unless it belongs to the xT's own trace. */
  private static Optional<SpanContext> parentIn(String header, XtId xt) {
    var span = Span.fromContext(W3C.extract(Context.root(), header, ONLY_TRACE_PARENT));
    return Optional.of(span.getSpanContext())
        .filter(parent -> parent.isValid() && parent.getTraceId().equals(traceIdOf(xt)));
  }

  private SpanBuilder builder(XtId xt, String name, SpanKind kind) {
    return requireNonNull(tracer)
        .spanBuilder(name)
        .setSpanKind(kind)
        .setAttribute("superblock.xt", xt.toString());
  }
}
