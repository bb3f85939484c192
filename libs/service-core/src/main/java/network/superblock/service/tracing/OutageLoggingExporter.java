package network.superblock.service.tracing;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.logging.Level;
import java.util.logging.Logger;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.LoggerFactory;

/** Logs a trace collector's outage once, instead of a stack trace for every batch of spans. */
final class OutageLoggingExporter implements SpanExporter {

  private static final org.slf4j.Logger log = LoggerFactory.getLogger(OutageLoggingExporter.class);

  // Keep a reference to OpenTelemetry's logger, which we silence. If it were garbage-collected, its
  // replacement would log again.
  private static final Logger WORDY = Logger.getLogger("io.opentelemetry.exporter");

  private final SpanExporter exporter;
  private final OutageLog outage = new OutageLog(log, "the collector takes traces again");

  OutageLoggingExporter(SpanExporter exporter) {
    this.exporter = exporter;

    WORDY.setLevel(Level.OFF);
  }

  @Override
  public CompletableResultCode export(Collection<SpanData> spans) {
    var result = exporter.export(spans);

    return result.whenComplete(() -> {
      if (result.isSuccess()) {
        outage.worked();
      } else {
        outage.failed(
            "traces are lost: check the collector and"
                + " management.opentelemetry.tracing.export.otlp.endpoint");
      }
    });
  }

  @Override
  public CompletableResultCode flush() {
    return exporter.flush();
  }

  @Override
  public CompletableResultCode shutdown() {
    return exporter.shutdown();
  }
}
