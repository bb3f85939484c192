package network.superblock.cli.doctor;

import static java.util.Objects.requireNonNullElse;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import network.superblock.api.slot.SuspendedPair;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.XtReport;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.UnreachableException;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.StatusName;

/** Finds suspended rollup pairs, and the partly executed (BROKEN) xTs that caused them. */
final class PairChecks {
  private static final int MAX_XTS = 20;
  private static final String HANDBOOK = "see docs/operators/alerts.md, ";

  private PairChecks() {}

  /**
   * Checks whether the network has suspended xTs between any two rollups, or has executed an xT
   * only partly. The checks pass again once all suspensions are lifted.
   */
  static List<Finding> of(URI url) {
    var slots = new NamedService("slot-service", url);
    var queue = new NamedService("xt-queue-service", url);
    var findings = new ArrayList<Finding>();
    try {
      // Fetch the current slot first and the suspended rollup pairs second. An xT that broke before
      // this slot is then sure to have its suspension in the list, unless it was lifted.
      var slot =
          slots
              .call(client -> client.slots().current())
              .slot()
              .orElseThrow(() -> new RefusedException("wait for the first slot"));
      // Ignore a suspension of xTs between two rollups if one has left the network, because it can
      // never be lifted.
      var pairs =
          slots.call(client -> client.slots().suspendedPairs()).stream()
              .filter(pair -> slot.rollups().containsAll(pair.chainIds()))
              .toList();
      pairs.forEach(pair -> findings.add(suspended(pair)));
      if (pairs.isEmpty()) {
        findings.add(Finding.good("no pair of rollups", "is suspended"));
      }
      var broken = queue.call(client -> client.xts().withStatus(StatusName.BROKEN, MAX_XTS, null));
      for (var xt : broken.items()) {
        findings.add(
            broken(queue.call(client -> client.xts().get(xt.xtId())), pairs, slot.startedAt()));
      }
      if (broken.items().isEmpty()) {
        findings.add(Finding.good("no xT", "is BROKEN"));
      }
    } catch (RefusedException | UnreachableException e) {
      findings.add(Finding.bad("suspended pairs and broken xTs", "cannot be checked", e));
    }
    return findings;
  }

  private static Finding suspended(SuspendedPair pair) {
    var missing =
        pair.chainIds().stream().filter(chain -> !pair.resetBy().contains(chain)).toList();
    var remedy =
        missing.isEmpty()
            ? "both admins have resumed it, so wait two slots"
            : "find the cause and agree on any loss, because a reset erases the evidence. Then run superblock rollup reset-roots as the admin of "
                + named(missing);
    return Finding.bad(
        "rollups " + named(pair.chainIds()),
        "are a suspended pair",
        remedy + "; " + HANDBOOK + "PairSuspended");
  }

  /**
   * Reports a broken xT: it committed, but one of its rollups will never execute it. The health
   * check fails only if the xT broke in the current slot, or its rollups' xTs are still suspended.
   */
  private static Finding broken(XtReport xt, List<SuspendedPair> pairs, Instant slotStart) {
    var subject = "xT " + xt.xtId();
    var isNew =
        requireNonNullElse(xt.timeline(), List.<EventReport>of()).stream()
            .anyMatch(
                event -> event.status() == StatusName.BROKEN && !event.at().isBefore(slotStart));
    if (!isNew && pairs.stream().noneMatch(pair -> xt.chains().containsAll(pair.chainIds()))) {
      return Finding.good(subject, "is BROKEN, but stops no pair any more");
    }
    return Finding.bad(
        subject,
        "is BROKEN",
        "find out what it has moved on rollups %s; %sXtBroken"
            .formatted(named(xt.chains()), HANDBOOK));
  }

  private static String named(Collection<ChainId> chains) {
    return chains.stream().map(ChainId::toString).collect(Collectors.joining(" and "));
  }
}
