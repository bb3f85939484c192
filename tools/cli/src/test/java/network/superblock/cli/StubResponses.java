package network.superblock.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.superblock.api.ApiJson;
import network.superblock.api.Page;
import network.superblock.api.block.BlockReport;
import network.superblock.api.network.NetworkReport;
import network.superblock.api.slot.RegistryReport;
import network.superblock.api.slot.RollupReport;
import network.superblock.api.xt.XtReport;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.queue.StatusName;

/** Makes whole responses of the services from the few fields that a test cares about. */
public final class StubResponses {

  public static final Hash32 HASH = Hash32.fromHex("b1".repeat(32));

  private StubResponses() {}

  public static String json(Object response) {
    return ApiJson.MAPPER.writeValueAsString(response);
  }

  public static String page(Object... items) {
    return json(new Page<>(List.of(items), null));
  }

  public static String network(boolean relayer, NetworkReport.ServiceReport... services) {
    return json(new NetworkReport("test", List.of(services), relayer, false, Map.of()));
  }

  public static String registry(RollupReport... rollups) {
    return json(new RegistryReport(new L1BlockRef(1, HASH), List.of(rollups)));
  }

  public static RollupReport rollup(long chain, boolean active, boolean inSlot, Address mailbox) {
    return new RollupReport(
        new ChainId(chain),
        RollupKind.STANDALONE,
        Address.ZERO,
        active,
        inSlot,
        new Slot(1),
        new BlockRef(new BlockNumber(0), HASH),
        Address.ZERO,
        Address.ZERO,
        mailbox,
        "");
  }

  public static BlockReport block(long chain, long number) {
    return new BlockReport(
        new ChainId(chain),
        new BlockNumber(number),
        HASH,
        HASH,
        new Slot(1),
        Instant.EPOCH,
        HASH,
        HASH,
        HASH,
        0,
        0,
        List.of(),
        CheckedBy.EVIDENCE,
        BlockReport.Finality.ACCEPTED,
        null,
        Instant.EPOCH);
  }

  /** Makes an xT's report with one event for each status. An abort has the reason "No gas." */
  public static XtReport xt(XtId id, StatusName... statuses) {
    var events = new ArrayList<Map<String, Object>>();
    for (var status : statuses) {
      var event = fields(id, status);
      event.putAll(Map.of("id", events.size() + 1, "at", Instant.EPOCH, "event", status));
      events.add(event);
    }
    var report = fields(id, statuses[statuses.length - 1]);
    report.put("attempts", 1);
    report.putAll(Map.of("bindingHash", HASH, "chains", List.of(1, 2), "signers", List.of()));
    report.putAll(Map.of("queuedAt", Instant.EPOCH, "deadline", Instant.EPOCH, "timeline", events));
    return ApiJson.MAPPER.readValue(json(report), XtReport.class);
  }

  /** Puts an xT's report and its event stream at their paths. */
  public static void put(Map<String, String> responses, XtReport xt) {
    var frames = requireNonNull(xt.timeline()).stream().map(it -> "data:" + json(it) + "\n\n");
    responses.put("/api/v1/xts/" + xt.xtId(), json(xt));
    responses.put("/api/v1/xts/" + xt.xtId() + "/events", frames.collect(Collectors.joining()));
  }

  /** Sends JSON or an event stream. A client that resumes a stream gets no event twice. */
  public static void send(HttpExchange exchange, int status, String body) throws IOException {
    var type = body.startsWith("data:") ? "text/event-stream" : "application/json";
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, 0);
    try (var out = exchange.getResponseBody()) {
      if (!exchange.getRequestHeaders().containsKey("Last-Event-ID")) {
        out.write(body.getBytes(UTF_8));
      }
    }
  }

  private static Map<String, Object> fields(XtId id, StatusName status) {
    var fields =
        new HashMap<String, Object>(
            Map.of("xtId", id, "status", status, "final", status.hasEnded()));
    if (status == StatusName.ABORTED) {
      fields.put("reason", Map.of("kind", "VOTED_DOWN", "summary", "No gas."));
    }
    return fields;
  }
}
