package network.superblock.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses the running network through the console's address alone. */
@Timeout(300)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class OneAddressIT {

  private final TestDevnet network;
  private final URI url;

  OneAddressIT(TestDevnet network) {
    this.network = network;
    this.url = network.devnet().endpoints().console();
  }

  @Test
  void everyPathOfEveryServiceHasARoute() {
    var rest = new RawHttp(url);
    var document = rest.get("/api/v1/openapi.json");
    assertThat(document.status()).as("%s", document).isEqualTo(200);
    var api = document.json();
    assertThat(api.get("paths").propertyNames())
        .contains("/rpc/{chainId}", "/api/v1/slots", "/api/v1/xts", "/api/v1/peers")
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

  @Test
  void theMergedStreamContinuesAfterAnEvent() {
    var first = slotEvents("");
    assertThat(slotEvents(first.getFirst().rawId()).getFirst().data())
        .isEqualTo(first.getLast().data());
  }

  /** Though all of them share a class path here. */
  @Test
  void noOtherServiceServesThePage() {
    var at = network.devnet().endpoints();
    for (var service : List.of(at.slotService(), at.xtQueueService(), at.superblockService())) {
      var rest = new RawHttp(service);
      assertThat(rest.get("/js/main.js").status()).as("%s", service).isEqualTo(404);
      assertThat(rest.get("/index.html").status()).as("%s", service).isEqualTo(404);
    }
  }

  private List<RawHttp.Event> slotEvents(String after) {
    try (var events = new RawHttp(url).with("Last-Event-ID", after).events("/api/v1/events")) {
      return Stream.generate(events::next)
          .filter(event -> event.data().matches(".\"service\":\"slot-service.*\"data\".*"))
          .limit(2)
          .toList();
    }
  }
}
