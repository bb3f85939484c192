package network.superblock.bench.rollups;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.bench.report.Latencies;
import network.superblock.ethereum.Address;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Posts orders and follows them, as docs/apps/http.md tells an app to. A call waits until its
 * thread is interrupted, because an order that its user gives up may still commit. Safe for many
 * threads.
 */
final class RelayerClient implements AutoCloseable {

  private static final String PROBLEM = "urn:superblock:problem:";
  private static final Set<String> FAILED = Set.of("ABORTED", "EXPIRED", "WITHDRAWN", "REPLACED");

  /** This times the relayer's answers that name an xT. */
  final Latencies answered = new Latencies();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final SortedMap<String, Integer> failures = new TreeMap<>();
  private final URI network;
  private final Duration pause;

  /** The client pauses after each refusal, and after each xT that did not commit. */
  RelayerClient(URI network, Duration pause) {
    this.network = network;
    this.pause = pause;
  }

  /** Returns the address that an order must name as its relayer. */
  Address address() throws IOException, InterruptedException {
    var terms = http.send(request("relayer").build(), BodyHandlers.ofString());
    return Address.fromHex(json(terms.body()).required("address").asString());
  }

  /** Returns the results of the order's committed xT, or nothing if the relayer refuses it. */
  Optional<JsonNode> relay(JsonNode order) throws InterruptedException {
    var post =
        request("orders")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(order.toString()))
            .build();
    var refused = false;
    while (!refused) {
      try {
        var begin = System.nanoTime();
        var answer = http.send(post, BodyHandlers.ofString());
        var body = json(answer.body());
        if (answer.statusCode() < 300) {
          answered.add(System.nanoTime() - begin);
          var results = follow(body.required("xtId").asString());
          if (results.isPresent()) {
            return results;
          }
        } else {
          var problem = body.path("type").asString("").replace(PROBLEM, "");
          count("refused with %d %s".formatted(answer.statusCode(), problem), body.path("detail"));
          refused = !isTemporary(answer.statusCode(), problem);
        }
      } catch (IOException | UncheckedIOException e) {
        count("no answer: " + e);
      }
      Thread.sleep(pause);
    }
    return Optional.empty();
  }

  /** Returns how often each kind of failure has happened since the last call. */
  synchronized SortedMap<String, Integer> takeFailures() {
    var taken = new TreeMap<>(failures);
    failures.clear();
    return taken;
  }

  /** A user's limit can last ten minutes, and the relayer drops an order that meets it. */
  private static boolean isTemporary(int status, String problem) {
    return status >= 500 || problem.equals("rate-limited");
  }

  /** The results usually come with {@code COMMITTED}, and otherwise with a correction. */
  private Optional<JsonNode> follow(String xt) throws IOException, InterruptedException {
    var get = request("xts/" + xt + "/events").header("Accept", "text/event-stream").build();
    var stream = http.send(get, BodyHandlers.ofLines());
    try (var lines = stream.body()) {
      var events = lines.filter(line -> line.startsWith("data:")).iterator();
      while (events.hasNext()) {
        var event = json(events.next().substring("data:".length()));
        if (!event.path("results").isEmpty()) {
          return Optional.of(event.get("results"));
        }
        var status = event.required("status").asString();
        if (FAILED.contains(status)) {
          count("xT " + status, event.at("/reason/summary"));
          return Optional.empty();
        }
      }
    }
    count("the event stream ended early with status " + stream.statusCode());
    return Optional.empty();
  }

  /** One problem has several causes, which its words tell apart once their numbers are gone. */
  private void count(String name, JsonNode words) {
    count(name + ": " + words.asString("").replaceAll("0x\\p{XDigit}+|\\d+", "#"));
  }

  private synchronized void count(String kind) {
    failures.merge(kind, 1, Integer::sum);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(network.resolve("/api/v1/" + path));
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
