package network.superblock.console;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import tools.jackson.databind.json.JsonMapper;

/** Counts what the live page's rows cost. One server plays the queue and a rollup. */
@Timeout(60)
class LiveXtsTest {

  private final List<String> asked = new CopyOnWriteArrayList<>();

  /** The xTs' statuses, newest first. An xT's id is its index here. */
  private final List<String> statuses = new CopyOnWriteArrayList<>();

  private volatile Mono<String> rollup = Mono.just("{\"result\":\"0x12\"}");

  @AutoClose("disposeNow")
  private final DisposableServer server;

  private final LiveXts xts;
  private final SharedReadsController shared;

  LiveXtsTest() {
    server =
        HttpServer.create()
            .host("127.0.0.1")
            .handle((request, response) ->
                response
                    .header("Content-Type", "application/json")
                    .sendString(respond(request.uri())))
            .bindNow();
    var url = URI.create("http://127.0.0.1:" + server.port());
    var sequencers = List.of(new ConsoleProperties.Sequencer(1, url, null));
    var properties =
        new ConsoleProperties(
            "test", url, url, url, url, sequencers, List.of(), List.of(), null, null, 1);
    var client = WebClient.create();
    var upstreams = new Upstreams(properties, client, _ -> {});
    xts = new LiveXts(properties, client, new TokenNames(new ContractReads(upstreams, client)));
    shared = new SharedReadsController(upstreams, client, xts, JsonMapper.shared());
  }

  @Test
  void allPagesShareOneReadWhichAsksOnlyForWhatHasChanged() {
    statuses.addAll(List.of("COMMITTED", "FINALIZED"));
    await().until(() -> read().tokens().size() == 8);
    assertThat(read().toString()).contains("results").doesNotContain("large");
    assertThat(Collections.frequency(asked, "/")).as("two calls for eight tokens").isEqualTo(16);
    asked.clear();
    statuses.set(0, "INCLUDED");

    var pages = IntStream.range(0, 200).mapToObj(_ -> shared.rows()).toList();

    assertThat(Flux.merge(pages).count().block()).isEqualTo(200);
    assertThat(asked)
        .containsExactly("/api/v1/xts?limit=12", "/api/v1/xts/0", "/api/v1/xts/0/calls");
  }

  @Test
  void aBusyNetworkStillShowsDecidedXtsEvenIfTheirRollupIsUnresponsive() {
    statuses.addAll(Collections.nCopies(30, "QUEUED"));
    statuses.addAll(Collections.nCopies(30, "INCLUDED"));
    rollup = Mono.never();

    var response = read();

    assertThat(response.xts())
        .map(row -> row.report().path("xtId").asInt())
        .containsExactly(0, 1, 2, 3, 30, 31, 32, 33, 34, 35, 36, 37);
    assertThat(response.tokens()).isEmpty();
  }

  @Test
  void anXtWithTooLargeAReportKeepsItsEntryOfTheList() {
    statuses.add("ABORTED");

    assertThat(read().xts()).map(row -> row.report().toString()).containsExactly(entry(0, ""));
  }

  private LiveXts.Response read() {
    return xts.read().blockOptional().orElseThrow();
  }

  private Mono<String> respond(String uri) {
    asked.add(uri);
    if (uri.equals("/")) {
      return rollup;
    }
    if (uri.endsWith("/calls")) {
      return Mono.just("[]");
    }
    var number = Integer.parseInt(uri.replaceAll(".*\\D", ""));
    if (!uri.contains("limit")) {
      return Mono.just(entry(number, details(statuses.get(number))));
    }
    return Mono.just(
        IntStream.range(0, statuses.size())
            .limit(number)
            .mapToObj(id -> entry(id, ""))
            .collect(joining(",", "{\"items\":[", "]}")));
  }

  private String entry(int id, String details) {
    return "{\"xtId\":\"%d\",\"status\":\"%s\"%s}".formatted(id, statuses.get(id), details);
  }

  private static String details(String status) {
    var logs =
        IntStream.range(0, 20)
            .mapToObj(token ->
                "{\"address\":\"%d\",\"topics\":[\"%s\"]}".formatted(token, TokenNames.TRANSFER))
            .toList();
    return switch (status) {
      case "QUEUED" -> "";
      case "ABORTED" -> ",\"reason\":\"%s\"".formatted("x".repeat(1 << 20));
      default ->
          """
          ,"transactions":"large","timeline":[{"results":"large"}],
          "results":[{"chainId":1,"transactions":[{"logs":%s}]}]
          """
              .formatted(logs);
    };
  }
}
