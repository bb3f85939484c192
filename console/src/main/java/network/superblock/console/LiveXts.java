package network.superblock.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Collects the newest xTs for the console's live page. Reads the queue's API without an API key, so
 * it sees only public data. Thread-safe.
 */
@Component
final class LiveXts {

  static final int ROWS = 12;

  /**
   * How many rows of the console's table of recent xTs are reserved for committed or aborted ones.
   * Under load, pending xTs would otherwise fill the table, and their content is not public.
   */
  private static final int ROWS_FOR_DECIDED = 8;

  private static final int SEARCHED_FOR_DECIDED = 100;
  private static final Set<String> UNDECIDED = Set.of("QUEUED", "STARTED", "CANCELLING");
  private static final int MAX_RESPONSE_BYTES = 1 << 20;
  private static final int PARALLEL_READS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** The live page's xTs, newest first, and the symbols and decimals of their tokens. */
  record Response(List<Row> xts, List<TokenNames.Name> tokens) {}

  /**
   * One row of the live page's xT table.
   *
   * @param report the queue's full report on the xT, or its summary if fetching the report failed
   * @param legs the xT's calls; absent until the xT has results
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Row(JsonNode report, @Nullable JsonNode legs) {

    /**
     * Returns true if this row of the console's xT table lacks no details that could still be
     * fetched, such as receipts. Only such rows are cached.
     */
    private boolean isComplete() {
      return legs != null || (report.has("timeline") && report.path("final").asBoolean(false));
    }
  }

  private final URI queue;
  private final WebClient client;
  private final TokenNames names;

  /** Caches each displayed xT's details until its entry in the queue's list of xTs changes. */
  private volatile Map<JsonNode, Row> known = Map.of();

  LiveXts(ConsoleProperties properties, WebClient client, TokenNames names) {
    this.queue = properties.xtQueueService();
    this.client =
        client
            .mutate()
            .codecs(it -> it.defaultCodecs().maxInMemorySize(MAX_RESPONSE_BYTES))
            .build();
    this.names = names;
  }

  /** Fetches the newest xTs for the live page. Fails only if the queue cannot list its xTs. */
  Mono<Response> read() {
    return newest(ROWS)
        .filter(xts -> xts.size() < ROWS || decided(xts).count() == ROWS_FOR_DECIDED)
        .switchIfEmpty(newest(SEARCHED_FOR_DECIDED).map(LiveXts::choose))
        .flatMap(this::rowsOf)
        .zipWhen(rows -> names.in(rows.stream().map(Row::report).toList()), Response::new);
  }

  private Mono<List<JsonNode>> newest(int limit) {
    return get("?limit=" + limit).map(page -> page.path("items").valueStream().toList());
  }

  private static List<JsonNode> choose(List<JsonNode> xts) {
    var chosen = Stream.concat(decided(xts), xts.stream()).distinct().limit(ROWS).toList();
    return xts.stream().filter(chosen::contains).toList();
  }

  private static Stream<JsonNode> decided(List<JsonNode> xts) {
    return xts.stream()
        .filter(xt -> !UNDECIDED.contains(xt.path("status").asString()))
        .limit(ROWS_FOR_DECIDED);
  }

  private Mono<List<Row>> rowsOf(List<JsonNode> xts) {
    return Flux.fromIterable(xts)
        .flatMap(xt -> rowOf(xt).map(row -> Map.entry(xt, row)), PARALLEL_READS)
        .take(TIMEOUT)
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue))
        .doOnNext(rows -> known = rows)
        .map(rows -> xts.stream().map(xt -> rows.getOrDefault(xt, new Row(xt, null))).toList());
  }

  private Mono<Row> rowOf(JsonNode xt) {
    var before = known.get(xt);
    if (before != null && before.isComplete()) {
      return Mono.just(before);
    }
    var path = "/" + xt.path("xtId").asString();
    return get(path)
        .doOnNext(LiveXts::trim)
        .flatMap(report ->
            report.has("results")
                ? get(path + "/calls").map(legs -> new Row(report, legs))
                : Mono.just(new Row(report, null)))
        .onErrorComplete();
  }

  /** Strips the large fields of an xT's report that the live page does not display. */
  private static void trim(JsonNode report) {
    ((ObjectNode) report).remove(List.of("transactions", "bundles"));
    report.path("timeline").forEach(event -> ((ObjectNode) event).remove("results"));
  }

  private Mono<JsonNode> get(String rest) {
    return client
        .get()
        .uri(queue.resolve("/api/v1/xts" + rest))
        .retrieve()
        .bodyToMono(JsonNode.class);
  }
}
