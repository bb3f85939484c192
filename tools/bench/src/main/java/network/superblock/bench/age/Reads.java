package network.superblock.bench.age;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import network.superblock.bench.network.DevnetProcess;
import network.superblock.bench.report.Latencies;
import network.superblock.service.http.Cursor;

/** Times every read of stored data in the REST API, and each combination of the xTs' filters. */
final class Reads {

  private static final int WARM_UP = 10;
  private static final int SAMPLES = 15;

  private static final List<String> SUBJECTS =
      List.of("", "&signer={key}", "&address={user}", "&address={token}", "&hash={transaction}");
  private static final List<String> CHAINS = List.of("", "&chain={chain}", "&chain=5");
  private static final List<String> STATUSES =
      List.of("", "&status=FINALIZED", "&status=ABORTED", "&status=BROKEN");

  private static final List<String> OTHERS =
      List.of(
          "xts?limit=500",
          "xts?cursor={oldXts}",
          "xts?address={token}&cursor={oldXts}",
          "xts?address=0x" + "00".repeat(20),
          "xts?limit=10&until={oldTime}",
          "xts?limit=10&address={token}&since={oldTime}",
          "xts/{xt}",
          "xts/{xt}/calls",
          "xts/{xt}/events",
          "xts/{unknown}",
          "xts/statuses?ids={xt}",
          "xts/nonces?chain={chain}&signer={key}&from={top}",
          "xts/events",
          "chains/70001/blocks",
          "chains/70001/blocks?cursor={oldBlocks}",
          "chains/70001/blocks/latest",
          "chains/70001/blocks/{block}",
          "chains/70001/blocks/{unknown}",
          "chains/70001/blocks/events",
          "chains/5/blocks/events",
          "blocks/latest",
          "blocks/5",
          "blocks/{unknown}",
          "blocks/events",
          "superblocks?limit=1",
          "superblocks/1",
          "superblocks/latest",
          "superblocks/{unknown}",
          "superblocks/1/proofs/{chain}",
          "superblocks/events",
          "orders?limit=1&user={user}",
          "orders/{unknown}",
          "relayer/transactions/{unknown}");

  private final DevnetProcess devnet;
  private final StoreFill stores;

  Reads(DevnetProcess devnet, StoreFill stores) {
    this.devnet = devnet;
    this.stores = stores;
  }

  /** Returns the median time of each read in milliseconds, by its path with placeholders. */
  SequencedMap<String, Double> time() throws IOException, InterruptedException, SQLException {
    var values = placeholders();
    var millis = new LinkedHashMap<String, Double>();
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (var path : paths()) {
        var filled = path;
        for (var value : values.entrySet()) {
          filled = filled.replace("{" + value.getKey() + "}", value.getValue());
        }
        millis.put(path, time(http, devnet.console().resolve("/api/v1/" + filled)));
      }
    }
    return millis;
  }

  private static List<String> paths() {
    var paths = new ArrayList<String>();
    for (var subject : SUBJECTS) {
      for (var chain : CHAINS) {
        for (var status : STATUSES) {
          // A short page is full at both sizes, so that both return as many rows.
          paths.add("xts?limit=10" + subject + chain + status);
        }
      }
    }
    paths.addAll(OTHERS);
    return paths;
  }

  private Map<String, String> placeholders() throws SQLException {
    var top = stores.number("SELECT bench.top()");
    var old = top - stores.number("SELECT xts FROM bench.fill") + 1_001;
    return Map.ofEntries(
        Map.entry("top", "" + top),
        Map.entry("chain", devnet.sequencers().firstKey().toString()),
        Map.entry("key", hex("bench.signer(6)")),
        Map.entry("user", hex("bench.signer(1)")),
        Map.entry(
            "token", hex("SELECT recipient FROM bench.xt_transaction ORDER BY chain LIMIT 1")),
        Map.entry("xt", hex("bench.hash(%d, 'id')".formatted(old))),
        Map.entry(
            "transaction",
            hex(
                "SELECT hash FROM xt_queue_service.xt_transaction WHERE xt = %d LIMIT 1"
                    .formatted(old))),
        Map.entry(
            "oldTime",
            Instant.ofEpochSecond(
                    stores.number(
                        "SELECT extract(epoch FROM queued_at)::bigint FROM xt_queue_service.xt WHERE seq = "
                            + old))
                .toString()),
        Map.entry("unknown", "0x" + "ab".repeat(32)),
        Map.entry("block", "" + old / 8),
        Map.entry("oldXts", Cursor.of(old).text()),
        Map.entry("oldBlocks", Cursor.of(old / 8).text()));
  }

  private String hex(String bytes) throws SQLException {
    return stores.text("SELECT '0x' || encode((%s), 'hex')".formatted(bytes));
  }

  /** Times a response, or the start of an event stream that replays from the oldest event. */
  private static double time(HttpClient http, URI uri) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(uri).header("Last-Event-ID", "0").build();
    var latencies = new Latencies();
    for (var i = -WARM_UP; i < SAMPLES; i++) {
      var began = System.nanoTime();
      var response = http.send(request, BodyHandlers.ofInputStream());
      try (var body = response.body()) {
        var _ = uri.getPath().endsWith("/events") ? body.readNBytes(1) : body.readAllBytes();
        if (i >= 0) {
          latencies.add(System.nanoTime() - began);
        }
      }
      if (response.statusCode() != 200 && response.statusCode() != 404) {
        throw new IOException("status " + response.statusCode() + " from " + uri);
      }
    }
    return latencies.median();
  }
}
