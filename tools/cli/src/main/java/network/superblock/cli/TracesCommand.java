package network.superblock.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import network.superblock.cli.narration.PlainJson;
import network.superblock.cli.trace.SpanReceiver;
import network.superblock.cli.trace.TraceText;
import network.superblock.cli.trace.TracedSpan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Listens as a collector and shows the traces that come. */
@Command(
    name = "traces",
    description = "Collects the services' spans (OTLP over HTTP) and prints each xT's trace.")
final class TracesCommand implements Callable<Integer> {

  private static final int BATCHES_WAITING = 256;
  private static final int TRACES_KEPT = 256;
  private static final int SPANS_KEPT = 2000;

  @Mixin private Output output = new Output();

  @Option(names = "--port", paramLabel = "<port>", description = "the port to listen on (4318)")
  private int port = 4318;

  @Option(
      names = "--quiet",
      paramLabel = "<seconds>",
      defaultValue = "3",
      description = "print traces after this long without a new span (${DEFAULT-VALUE})")
  private int quietSeconds;

  @Option(names = "--limit", paramLabel = "<number>", description = "stop after this many traces")
  private long limit = Long.MAX_VALUE;

  private final SequencedMap<String, List<TracedSpan>> traces = new LinkedHashMap<>();
  private final Set<String> changed = new LinkedHashSet<>();
  private long shown;

  @Override
  public Integer call() throws InterruptedException {

    var arrived = new ArrayBlockingQueue<List<TracedSpan>>(BATCHES_WAITING);
    try (var receiver = SpanReceiver.listen(port, arrived::offer)) {
      output.note("listening at " + receiver.endpoint());
      while (shown < limit) {
        var batch = arrived.poll(quietSeconds, TimeUnit.SECONDS);
        if (batch == null) {
          show();
        } else {
          batch.forEach(this::take);
        }
      }
      return Exit.OK;
    } catch (IOException e) {
      throw new RefusedException(
          "cannot listen on port " + port + ": " + e.getMessage() + ". Choose another --port");
    }
  }

  private void take(TracedSpan span) {
    if (output.isJson()) {
      output.println(PlainJson.of(span));

      return;
    }
    var spans = traces.computeIfAbsent(span.traceId(), _ -> new ArrayList<>());
    if (spans.size() < SPANS_KEPT) {
      spans.add(span);
    }
    changed.add(span.traceId());
    if (traces.size() > TRACES_KEPT) {
      changed.remove(traces.pollFirstEntry().getKey());
    }
  }

  private void show() {
    for (var id : changed) {
      var spans = traces.get(id);
      if (spans == null) {
        continue;
      }
      output.println("trace " + id + ", " + spans.size() + " spans");
      TraceText.of(spans).forEach(output::println);
      shown++;
    }
    changed.clear();
  }
}
