package network.superblock.service.tracing;

import static java.util.Objects.requireNonNull;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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
 * Writes one trace for each xT. Its admission is the root, and each record about it adds a span for
 * the writer and for every reader. Spring Kafka's observation cannot do this: it puts a record into
 * one trace, while a block belongs to those of all its xTs.
 */
public final class XtTracer implements AutoCloseable {

  // A block with thousands of xTs must not flood the collector.
  private static final int XTS_PER_RECORD = 32;
  // A restarted service reads old records again, which were traced already.
  private static final Duration MAX_AGE = Duration.ofMinutes(1);

  private final @Nullable SdkTracerProvider provider;
  private final InstantSource clock;
  private final MessageXts subjects = new MessageXts();
  // An xT's latest span in this process is the parent of its next one.
  private final ConcurrentLruCache<XtId, AtomicReference<SpanContext>> latest =
      new ConcurrentLruCache<>(4096, xt -> new AtomicReference<>(RootIds.root(xt)));

  /** The open spans of a record that Kafka has not acknowledged yet. */
  public record SendSpans(List<Span> spans) {

    /** Returns the W3C header for the record, if it belongs to exactly one xT. */
    public Optional<String> traceParent() {
      if (spans.size() != 1) {
        return Optional.empty();
      }
      var span = spans.getFirst().getSpanContext();
      return Optional.of(
          "00-" + span.getTraceId() + "-" + span.getSpanId() + "-" + span.getTraceFlags());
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

  XtTracer(@Nullable SdkTracerProvider provider, InstantSource clock) {
    this.provider = provider;
    this.clock = clock;
  }

  public static XtTracer off() {
    return new XtTracer(null, () -> Instant.EPOCH);
  }

  /** Returns the 32 hex digits under which collectors show an xT's trace. */
  public static String traceIdOf(XtId xt) {
    return RootIds.root(xt).getTraceId();
  }

  /** Writes the root span, from the request's arrival until now. */
  public void admitted(XtId xt, Instant since) {
    if (provider == null) {
      return;
    }
    var root = builder(xt, "admit xt", SpanKind.SERVER).setNoParent().setStartTimestamp(since);
    var span = RootIds.rootOf(xt, root::startSpan);
    span.end(clock.instant());
    latest.get(xt).set(span.getSpanContext());
  }

  /** Starts the spans of a record that is about to be appended. */
  public SendSpans sending(Topic topic, ProtocolMessage message) {
    return new SendSpans(
        xtsOf(message)
            .map(xt -> start(xt, Optional.empty(), SpanKind.PRODUCER, topic, message))
            .toList());
  }

  /** Writes the spans of a verified record. */
  public void received(
      Topic topic, ProtocolMessage message, Instant written, Optional<String> traceParent) {
    var xts = xtsOf(message);
    if (written.isBefore(clock.instant().minus(MAX_AGE))) {
      return;
    }
    xts.forEach(xt -> start(xt, traceParent, SpanKind.CONSUMER, topic, message).end());
  }

  /** Sends the remaining spans, for a few seconds at most. */
  @Override
  public void close() {
    if (provider != null) {
      provider.close();
    }
  }

  private Stream<XtId> xtsOf(ProtocolMessage message) {
    return provider == null ? Stream.empty() : subjects.of(message).stream().limit(XTS_PER_RECORD);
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

  /** A header counts only if it names a span of the xT's own trace. */
  private static Optional<SpanContext> parentIn(String header, XtId xt) {
    if (!header.matches("00-" + traceIdOf(xt) + "-[0-9a-f]{16}-[0-9a-f]{2}")) {
      return Optional.empty();
    }
    var parts = header.split("-", -1);
    var flags = TraceFlags.fromHex(parts[3], 0);
    var span =
        SpanContext.createFromRemoteParent(parts[1], parts[2], flags, TraceState.getDefault());
    return Optional.of(span).filter(SpanContext::isValid);
  }

  private SpanBuilder builder(XtId xt, String name, SpanKind kind) {
    var tracer = requireNonNull(provider).get("network.superblock");
    return tracer.spanBuilder(name).setSpanKind(kind).setAttribute("superblock.xt", xt.toString());
  }
}
