package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.Gatherers;
import network.superblock.devnet.rest.RestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Uses the running network through the console's address alone. */
@Timeout(300)
@WholeNetwork
class OneAddressTest {

  private final TestDevnet network;
  private final URI url;

  OneAddressTest(TestDevnet network) {
    this.network = network;
    this.url = network.devnet().endpoints().console();
  }

  @Test
  void everyPathOfEveryServiceHasARoute() {
    try (var rest = new RestClient(url)) {
      // The services write their documents at the first request, which may take long.
      var api =
          await()
              .atMost(TestDevnet.LIMIT)
              .ignoreException(UncheckedIOException.class)
              .until(() -> rest.get("/api/v1/openapi.json").required(), JsonNode::isObject);
      assertThat(api.get("paths").propertyNames())
          .contains("/rpc/77777", "/api/v1/slots", "/api/v1/xts", "/api/v1/peers")
          .filteredOn(path -> path.startsWith("/services/"))
          .as("a new resource needs an entry in the console's Upstream.paths")
          .allMatch(path -> path.contains("/api/v1/sequencer") || path.endsWith("/v1/events"));
      assertThat(api.findValuesAsString("$ref"))
          .isNotEmpty()
          .allMatch(ref -> api.at(ref.substring(1)).isObject());
      for (var path :
          List.of(
              "slots",
              "rollups",
              "xts",
              "admission",
              "chains/77777/blocks",
              "slot-log",
              "superblocks",
              "settlement",
              "peers",
              "chains/77777/commitments")) {
        assertThat(rest.get("/api/v1/" + path).status()).as(path).isEqualTo(200);
      }
    }
  }

  @Test
  void theMergedStreamContinuesAfterAnEvent() throws Exception {
    var first = slotEvents("");
    assertThat(slotEvents(first.getFirst().id()).getFirst().data())
        .isEqualTo(first.getLast().data());
  }

  /** Though all of them share a class path here. */
  @Test
  void noOtherServiceServesThePage() {
    var at = network.devnet().endpoints();
    for (var service : List.of(at.slotService(), at.xtQueueService(), at.superblockService())) {
      try (var rest = new RestClient(service)) {
        assertThat(rest.get("/js/main.js").status()).as("%s", service).isEqualTo(404);
        assertThat(rest.get("/index.html").status()).as("%s", service).isEqualTo(404);
      }
    }
  }

  private record Frame(String id, String data) {}

  private List<Frame> slotEvents(String after) throws Exception {
    var request =
        HttpRequest.newBuilder(url.resolve("/api/v1/events")).header("Last-Event-ID", after);
    try (var http = HttpClient.newHttpClient();
        var lines = http.send(request.build(), BodyHandlers.ofLines()).body()) {
      return lines
          .gather(Gatherers.windowSliding(2))
          .filter(two -> two.getLast().matches("data:.\"service\":\"slot-service.*\"data\".*"))
          .map(two -> new Frame(two.getFirst().substring("id:".length()), two.getLast()))
          .limit(2)
          .toList();
    }
  }
}
