package network.superblock.cli.trace;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Decodes spans from OTLP's protobuf form. */
final class SpanDecoding {

  private SpanDecoding() {}

  static List<TracedSpan> decode(byte[] request) throws IOException {
    var spans = new ArrayList<TracedSpan>();
    for (var resource : ExportTraceServiceRequest.parseFrom(request).getResourceSpansList()) {
      for (var scope : resource.getScopeSpansList()) {
        for (var span : scope.getSpansList()) {
          spans.add(decode(resource.getResource(), span));
        }
      }
    }
    return spans;
  }

  private static TracedSpan decode(Resource resource, Span span) {
    return new TracedSpan(
        hex(span.getTraceId()),
        hex(span.getSpanId()),
        hex(span.getParentSpanId()),
        attribute(resource, "service.name"),
        attribute(resource, "service.instance.id"),
        span.getName(),
        Instant.ofEpochSecond(0, span.getStartTimeUnixNano()),
        Duration.ofNanos(span.getEndTimeUnixNano() - span.getStartTimeUnixNano()));
  }

  private static String attribute(Resource resource, String key) {
    return resource.getAttributesList().stream()
        .filter(attribute -> attribute.getKey().equals(key))
        .map(attribute -> attribute.getValue().getStringValue())
        .findFirst()
        .orElse("");
  }

  private static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }
}
