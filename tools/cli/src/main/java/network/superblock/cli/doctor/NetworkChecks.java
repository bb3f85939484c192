package network.superblock.cli.doctor;

import java.math.BigDecimal;
import java.math.MathContext;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.block.VerifyingClientReport;
import network.superblock.api.network.HealthReport;
import network.superblock.api.network.NetworkReport;
import network.superblock.api.slot.RollupReport;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.cli.rollup.RollupChecks;
import network.superblock.client.ActuatorApi;
import network.superblock.client.ApiException;
import network.superblock.clients.execution.opstack.OpVersions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.MissingNode;

/** Checks a network's health through its public URL, with read-only requests and no API key. */
final class NetworkChecks {

  /** The ether balance below which {@code doctor} reports an account as out of funds. */
  private static final double MIN_ETHER = 0.001;

  private static final double OVERDUE_SECONDS = 300;

  private static final String NO_PROGRESS = "blocks are stalled, are not accepted, or hold no xTs";

  private final URI url;
  private final List<ChainId> served;
  private final List<Finding> findings = new ArrayList<>();

  private NetworkChecks(URI url, List<ChainId> served) {
    this.served = served;
    this.url = url;
  }

  /**
   * Checks the services, their keys and funds, and the rollups.
   *
   * @param network the console's response to {@code GET /api/v1/network}
   */
  static List<Finding> of(URI url, NetworkReport network) {
    var checks = new NetworkChecks(url, network.rollups());
    network.services().forEach(checks::service);
    if (network.relayer()) {
      checks.relayer();
    }
    return List.copyOf(checks.findings);
  }

  private void service(NetworkReport.ServiceReport listed) {
    var service = new NamedService(listed.name(), url);
    if (!responds(service)) {
      return;
    }
    registration(service);
    switch (listed.kind()) {
      case SLOTS -> {
        rollups(service);
        acceptedBlocks(service);
      }
      case XTS -> check("the queue", () -> List.of(admission(service)));
      case BLOCKS -> verifyingClients(service);
      case SUPERBLOCKS -> {
        funds("the L1 publisher", "L1", service);
        progress(service, "publishing to L1", "works", "is stalled");
      }
      case SEQUENCER -> {
        var rollup = "rollup " + listed.chainId();
        funds("the coordinator of " + rollup, rollup, service);
        ownBlocks(rollup + ":", service);
        settledHeads(rollup + ":", service);
      }
      case GATEWAY, RELAYER -> {}
    }
  }

  /** Reports whether the service is ready and reaches what it depends on. */
  private boolean responds(NamedService service) {
    try {
      health(service, "dependencies");
      health(service, "readiness");
      findings.add(Finding.good(service.name(), "is ready, and reaches what it depends on"));
    } catch (RefusedException e) {
      findings.add(Finding.bad(service.name(), "is not ready, or lacks a dependency", e));
    } catch (UnreachableException _) {
      findings.add(
          Finding.bad(service.name(), "does not respond", "start it, or read its log if it runs"));
      return false;
    }
    return true;
  }

  private void registration(NamedService service) {
    var subject = "the key of " + service.name();
    try {
      findHealth(service, "registration")
          .map(health ->
              health.isUp()
                  ? Finding.good(subject, "is registered")
                  : Finding.bad(subject, "is not checked yet", "the service must read L1 first"))
          .ifPresent(findings::add);
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(subject, "is not registered", e));
    }
  }

  private void rollups(NamedService slots) {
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
          return active.stream().map(this::takesPart).toList();
        });
  }

  private static List<RollupReport> active(NamedService slots) {
    return slots.call(client -> client.slots().registry()).rollups().stream()
        .filter(RollupReport::active)
        .toList();
  }

  private Finding takesPart(RollupReport rollup) {
    var subject = "rollup " + rollup.chainId();
    if (rollup.inCurrentSlot() && !served.contains(rollup.chainId())) {
      return Finding.warning(
          subject,
          "takes part, but the console has no address for its sequencer, which stays unchecked",
          "register an endpoint without a path, or name one in console.sequencers");
    }
    return rollup.inCurrentSlot()
        ? Finding.good(subject, "is registered, and takes part in this slot")
        : Finding.bad(
            subject,
            "is registered, but takes no part in this slot",
            "wait for a new slot; the rollup starts with slot %s at the earliest"
                .formatted(rollup.startingSlot()));
  }

  private static Finding admission(NamedService queue) {
    var admission = queue.call(client -> client.xts().admission());
    if (admission.paused()) {
      return Finding.bad("the queue", "is paused", "run superblock resume");
    }
    return switch (admission.traffic()) {
      case OPEN -> Finding.good("the queue", "takes xTs");
      case HALTED -> Finding.bad("the queue", "is halted on L1", "run superblock halt --lift");
      case NOT_READ_YET -> Finding.bad("the queue", "starts no xT", "wait until it has read L1");
    };
  }

  private void verifyingClients(NamedService store) {
    check(
        "the verifying clients",
        () ->
            clientsIn(health(store, "verifyingClients")).entrySet().stream()
                .map(each -> verifyingClient(each.getKey(), each.getValue()))
                .toList());
  }

  private static Map<ChainId, VerifyingClientReport> clientsIn(HealthReport health) {
    try {
      return VerifyingClientReport.allIn(health);
    } catch (JacksonException _) {
      throw new UnreachableException(
          "block-store-service does not respond as this version expects");
    }
  }

  private static Finding verifyingClient(ChainId chain, VerifyingClientReport client) {
    var subject = "the verifying client of rollup " + chain;
    var need = client.required() ? "is required" : "is waived";
    var state = client.state();
    var what =
        switch (state) {
          case WORKING -> need + ", is configured and works";
          case NOT_CALLED -> need + " and is configured; this replica has given it no block yet";
          case FAILING -> need + " and is configured, but gives no verdict";
          case NOT_CONFIGURED -> need + " and is not configured";
        };
    var reason = client.reason();
    return Finding.of(reason.isEmpty(), subject, what, reason);
  }

  private void funds(String account, String chain, NamedService service) {
    check(
        account,
        () -> {
          var gauge = service.callActuator(it -> it.metric("superblock.account.balance.eth"));
          var ether = gauge.value();
          if (!Double.isFinite(ether)) {
            return List.of(unread(account, service));
          }
          var shown = new BigDecimal(ether, new MathContext(4)).stripTrailingZeros();
          return List.of(
              Finding.of(
                  ether >= MIN_ETHER,
                  account,
                  "has %s ether".formatted(shown.toPlainString()),
                  "send ether to %s on %s"
                      .formatted(gauge.tag("address").orElse("its address"), chain)));
        });
  }

  private void relayer() {
    var relayer = new NamedService("relayer-service", url);
    if (!responds(relayer)) {
      return;
    }
    check(
        "the relayer's funds",
        () -> {
          var terms = relayer.call(client -> client.relayer().terms());
          var senders = terms.senders().stream().map(Address::toString).toList();
          return terms.chains().stream()
              .flatMap(chain ->
                  Stream.concat(
                      Stream.of(relayerFunds(relayer, chain, senders)),
                      refunds(relayer, chain).stream()))
              .toList();
        });
  }

  /** Checks for overdue refunds. A user can cause one, so it is only a warning. */
  private static Optional<Finding> refunds(NamedService relayer, long chain) {
    var subject = "the relayer's refunds on rollup " + chain;
    return unlessAbsent(
            relayer, it -> it.metric("superblock.relayer.overdue", "chain:" + chain).value())
        .map(seconds ->
            seconds <= OVERDUE_SECONDS
                ? Finding.good(subject, "are on time")
                : Finding.warning(
                    subject,
                    "are up to %d minutes overdue".formatted(seconds.longValue() / 60),
                    "the relayer's log names the order and the cause; see docs/operators/alerts.md#refundoverdue"));
  }

  private static Finding relayerFunds(NamedService relayer, long chain, List<String> senders) {
    var subject = "the relayer's poorest key on rollup " + chain;
    var gauge = "superblock.relayer.affordable.orders";
    var orders = relayer.callActuator(it -> it.metric(gauge, "chain:" + chain)).value();
    return Double.isFinite(orders)
        ? Finding.of(
            orders >= 1,
            subject,
            "has ether for %d orders".formatted((long) orders),
            "send ether on that rollup to each of " + String.join(", ", senders))
        : unread(subject, relayer);
  }

  private static Finding unread(String account, NamedService service) {
    return Finding.bad(
        account,
        "has a balance that is not known yet",
        "wait until %s has reached its node".formatted(service.name()));
  }

  /**
   * Checks that the network accepts each rollup's blocks. It asks the publisher rather than the
   * sequencers, because some sequencers may not be reachable through the network's URL.
   */
  private void acceptedBlocks(NamedService slots) {
    progress(slots, "rollups:", "blocks are produced and accepted", NO_PROGRESS)
        .map(health -> health.components().get("rollups"))
        .ifPresent(rollups ->
            rollups
                .details()
                .forEach((chain, block) ->
                    findings.add(
                        Finding.good(
                            "rollup " + chain + ":", "the network has " + block.asString("")))));
  }

  private void ownBlocks(String subject, NamedService sequencer) {
    var details =
        progress(sequencer, subject, "blocks are produced", NO_PROGRESS)
            .map(health -> health.components().get("blocks"))
            .map(HealthReport::details)
            .orElse(Map.of());
    var age = details.get("lastBlockAgeSeconds");
    if (age != null) {
      findings.add(Finding.good(subject, "its last block is %s s old".formatted(age)));
    }
    if (!details.isEmpty()) {
      findings.addAll(
          RollupChecks.partners(
              subject, () -> sequencer.callActuator(it -> it.health("partners"))));
    }
    var fork = details.get("forkWarning");
    if (fork != null) {
      findings.add(
          Finding.warning(
              subject,
              fork.asString(""),
              "its xTs stop before an unknown fork; see op-stack.md or sequencer.md in docs/rollups"));
    }
    for (var old : details.getOrDefault("versionWarnings", MissingNode.getInstance())) {
      findings.add(Finding.warning(subject, old.asString(""), OpVersions.REMEDY));
    }
    var resting = details.get("outOfSync");
    if (resting != null) {
      findings.add(
          Finding.bad(
              subject,
              "takes no xT, because " + resting.asString(""),
              "run superblock rollup mode on"));
    }
  }

  private void settledHeads(String subject, NamedService sequencer) {
    try {
      findHealth(sequencer, "settlement")
          .ifPresent(_ -> findings.add(Finding.good(subject, "follows its settlement on L1")));
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(subject, "cannot confirm its heads on L1", e));
    }
  }

  /** Reports whether a service is making progress, and if so returns its health details. */
  private Optional<HealthReport> progress(
      NamedService service, String subject, String up, String down) {
    try {
      var health = health(service, "progress");
      findings.add(Finding.good(subject, up));
      return Optional.of(health);
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(subject, down, e));
      return Optional.empty();
    }
  }

  private void check(String subject, Supplier<List<Finding>> check) {
    try {
      findings.addAll(check.get());
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad(subject, "cannot be checked", e));
    }
  }

  /** Fetches a service's health report, and throws a {@link RefusedException} if it is failing. */
  private static HealthReport health(NamedService service, String check) {
    return passed(service, service.callActuator(it -> it.health(check)));
  }

  /** Fetches one of a service's health checks, or returns empty if it has no such check. */
  private static Optional<HealthReport> findHealth(NamedService service, String check) {
    return unlessAbsent(service, it -> passed(service, it.health(check)));
  }

  private static <T> Optional<T> unlessAbsent(NamedService service, Function<ActuatorApi, T> read) {
    return service.callActuator(it -> {
      try {
        return Optional.of(read.apply(it));
      } catch (ApiException.Refused e) {
        if (e.problem().status() == 404) {
          return Optional.empty();
        }
        throw e;
      }
    });
  }

  private static HealthReport passed(NamedService service, HealthReport health) {
    if (health.isUp() || health.status().equals("UNKNOWN")) {
      return health;
    }
    var why = health.reason().isEmpty() ? "read its log" : health.reason();
    throw new RefusedException("%s reports %s: %s".formatted(service.name(), health.status(), why));
  }
}
