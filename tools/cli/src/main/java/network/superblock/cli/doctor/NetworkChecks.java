package network.superblock.cli.doctor;

import java.math.BigDecimal;
import java.math.MathContext;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.ServiceClient;
import network.superblock.cli.command.UnreachableException;
import tools.jackson.databind.JsonNode;

/** Checks a network through its one address. It only reads, so it needs no API key. */
final class NetworkChecks {

  private static final String HEALTH = "/actuator/health/";
  private static final String METRICS = "/actuator/metrics/superblock.";

  /** An account with less ether counts as empty. The alert BalanceLow warns long before that. */
  private static final double LEAST_ETHER = 0.001;

  private final URI url;
  private final List<Finding> findings = new ArrayList<>();

  private NetworkChecks(URI url) {
    this.url = url;
  }

  /**
   * Checks the services, their keys and funds, and the rollups.
   *
   * @param network the console's answer to {@code GET /api/v1/network}
   */
  static List<Finding> of(URI url, JsonNode network) {
    var checks = new NetworkChecks(url);
    network.path("services").forEach(checks::service);
    if (network.path("relayer").asBoolean(false)) {
      checks.relayer();
    }
    return List.copyOf(checks.findings);
  }

  private void service(JsonNode listed) {
    var service = new ServiceClient(listed.path("name").asString(""), url);
    if (!answers(service)) {
      return;
    }
    registration(service);
    switch (listed.path("kind").asString("")) {
      case "SLOTS" -> {
        rollups(service);
        blocks("rollups:", service);
      }
      case "XTS" -> check("the queue", () -> List.of(admission(service)));
      case "BLOCKS" -> verifyingClients(service);
      case "SUPERBLOCKS" -> {
        funds("the L1 publisher", "L1", service);
        progress(service, "publishing to L1", "works", "is held up");
      }
      case "SEQUENCER" -> {
        var rollup = "rollup " + listed.path("chainId").asLong(0);
        funds("the coordinator of " + rollup, rollup, service);
        blocks(rollup + ":", service);
        settledHeads(rollup + ":", service);
      }
      default -> {}
    }
  }

  /** Reports whether the service is ready and reaches what it depends on. */
  private boolean answers(ServiceClient service) {
    try {
      service.get(HEALTH + "dependencies");
      service.get(HEALTH + "readiness");
      findings.add(Finding.good(service.name(), "is ready, and reaches what it depends on"));
    } catch (RefusedException e) {
      findings.add(Finding.bad(service.name(), "is not ready, or lacks a dependency", e));
    } catch (UnreachableException _) {
      findings.add(
          Finding.bad(service.name(), "does not answer", "start it, or read its log if it runs"));
      return false;
    }
    return true;
  }

  private void registration(ServiceClient service) {
    var place = "the key of " + service.name();
    try {
      // A gateway without Kafka signs nothing, and so has no such check.
      service
          .find(HEALTH + "registration")
          .map(health ->
              health.path("status").asString("").equals("UP")
                  ? Finding.good(place, "is registered")
                  : Finding.bad(place, "is not checked yet", "the service must read L1 first"))
          .ifPresent(findings::add);
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(place, "is not registered", e));
    }
  }

  private void rollups(ServiceClient slots) {
    check(
        "the registry",
        () -> {
          var active = active(slots);
          if (active.isEmpty()) {
            return List.of(
                Finding.bad(
                    "the registry",
                    "has no active rollup",
                    "run superblock rollup join, and wait until that is final on L1"));
          }
          return active.stream().map(NetworkChecks::takesPart).toList();
        });
  }

  private static List<JsonNode> active(ServiceClient slots) {
    return slots
        .get("/api/v1/rollups")
        .path("rollups")
        .valueStream()
        .filter(rollup -> rollup.path("active").asBoolean(false))
        .toList();
  }

  private static Finding takesPart(JsonNode rollup) {
    var place = "rollup " + rollup.path("chainId").asLong(0);
    return rollup.path("inCurrentSlot").asBoolean(false)
        ? Finding.good(place, "is registered, and takes part in this slot")
        : Finding.bad(
            place,
            "is registered, but takes no part in this slot",
            "wait for a new slot; the rollup starts with slot %s at the earliest"
                .formatted(rollup.path("startingSlot").asLong(0)));
  }

  private static Finding admission(ServiceClient queue) {
    var admission = queue.get("/api/v1/admission");
    if (admission.path("paused").asBoolean(false)) {
      return Finding.bad("the queue", "is paused", "run superblock resume");
    }
    return switch (admission.path("traffic").asString("")) {
      case "OPEN" -> Finding.good("the queue", "takes xTs");
      case "HALTED" -> Finding.bad("the queue", "is halted on L1", "run superblock halt --lift");
      default -> Finding.bad("the queue", "starts no xT", "wait until it has read L1");
    };
  }

  private void verifyingClients(ServiceClient store) {
    check(
        "the verifying clients",
        () ->
            store.get(HEALTH + "verifyingClients").at("/details/rollups").properties().stream()
                .map(each -> verifyingClient(each.getKey(), each.getValue()))
                .toList());
  }

  private static Finding verifyingClient(String chain, JsonNode client) {
    var place = "the verifying client of rollup " + chain;
    var need = client.path("required").asBoolean(false) ? "is required" : "is waived";
    var state = client.path("state").asString("");
    var what =
        switch (state) {
          case "WORKING" -> need + ", is configured and works";
          case "UNASKED" -> need + " and is configured; this replica has given it no block yet";
          case "FAILING" -> need + " and is configured, but gives no verdict";
          default -> need + " and is not configured";
        };
    var reason = client.path("reason").asString("");
    return Finding.of(reason.isEmpty(), place, what, reason);
  }

  private void funds(String account, String chain, ServiceClient service) {
    check(
        account,
        () -> {
          var gauge = service.get(METRICS + "account.balance.eth");
          var ether = valueOf(gauge);
          if (!Double.isFinite(ether)) {
            return List.of(unread(account, service));
          }
          var shown = new BigDecimal(ether, new MathContext(4)).stripTrailingZeros();
          return List.of(
              Finding.of(
                  ether >= LEAST_ETHER,
                  account,
                  "has %s ether".formatted(shown.toPlainString()),
                  "send ether to %s on %s".formatted(tag(gauge, "address"), chain)));
        });
  }

  private void relayer() {
    var relayer = new ServiceClient("relayer-service", url);
    if (!answers(relayer)) {
      return;
    }
    check(
        "the relayer's funds",
        () -> {
          var terms = relayer.get("/api/v1/relayer");
          var senders = terms.path("senders").valueStream().map(it -> it.asString("")).toList();
          return terms
              .path("chains")
              .valueStream()
              .map(chain -> relayerFunds(relayer, chain.asLong(0), senders))
              .toList();
        });
  }

  private static Finding relayerFunds(ServiceClient relayer, long chain, List<String> senders) {
    var place = "the relayer's poorest key on rollup " + chain;
    var orders = valueOf(relayer.get(METRICS + "relayer.affordable.orders?tag=chain:" + chain));
    return Double.isFinite(orders)
        ? Finding.of(
            orders >= 1,
            place,
            "has ether for %d orders".formatted((long) orders),
            "send ether on that rollup to each of " + String.join(", ", senders))
        : unread(place, relayer);
  }

  private static Finding unread(String account, ServiceClient service) {
    return Finding.bad(
        account,
        "has a balance that is not known yet",
        "wait until %s has reached its node".formatted(service.name()));
  }

  private void blocks(String place, ServiceClient service) {
    progress(
        service,
        place,
        "blocks come and are accepted",
        "blocks stand still, are not accepted, or hold no xTs");
  }

  private void settledHeads(String place, ServiceClient sequencer) {
    try {
      // A sequencer behind op-node has no such check.
      sequencer
          .find(HEALTH + "settlement")
          .ifPresent(_ -> findings.add(Finding.good(place, "follows its settlement on L1")));
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(place, "cannot confirm its heads on L1", e));
    }
  }

  private void progress(ServiceClient service, String place, String up, String down) {
    try {
      service.get(HEALTH + "progress");
      findings.add(Finding.good(place, up));
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(place, down, e));
    }
  }

  private void check(String place, Supplier<List<Finding>> check) {
    try {
      findings.addAll(check.get());
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(place, "cannot be checked", e));
    }
  }

  private static double valueOf(JsonNode gauge) {
    var value = gauge.at("/measurements/0/value");
    return value.isNumber() ? value.asDouble(Double.NaN) : Double.NaN;
  }

  private static String tag(JsonNode gauge, String name) {
    return gauge
        .path("availableTags")
        .valueStream()
        .filter(tag -> tag.path("tag").asString("").equals(name))
        .map(tag -> tag.at("/values/0").asString(""))
        .findFirst()
        .orElse("its " + name);
  }
}
