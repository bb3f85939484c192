package network.superblock.service.tracing;

import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.sdk.trace.IdGenerator;
import java.util.HexFormat;
import network.superblock.protocol.XtId;

/**
 * Derives a trace's id and its root span's id from the xT's hash, so that all services agree on
 * them. Other spans get random ids.
 */
final class RootIds implements IdGenerator {

  private static final ScopedValue<XtId> ROOT_OF = ScopedValue.newInstance();
  private static final IdGenerator RANDOM = IdGenerator.random();

  static SpanContext root(XtId xt) {
    var hex = HexFormat.of().formatHex(xt.hash().toArray());
    return SpanContext.createFromRemoteParent(
        hex.substring(0, 32),
        hex.substring(32, 48),
        TraceFlags.getSampled(),
        TraceState.getDefault());
  }

  /** Runs a function that starts a span, and makes that span the root of the xT's trace. */
  static <T> T rootOf(XtId xt, ScopedValue.CallableOp<T, RuntimeException> start) {
    return ScopedValue.where(ROOT_OF, xt).call(start);
  }

  @Override
  public String generateSpanId() {
    return ROOT_OF.isBound() ? root(ROOT_OF.get()).getSpanId() : RANDOM.generateSpanId();
  }

  @Override
  public String generateTraceId() {
    return ROOT_OF.isBound() ? root(ROOT_OF.get()).getTraceId() : RANDOM.generateTraceId();
  }
}
