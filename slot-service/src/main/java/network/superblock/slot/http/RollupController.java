package network.superblock.slot.http;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import network.superblock.api.slot.RegistryReport;
import network.superblock.api.slot.RollupReport;
import network.superblock.api.slot.SlotReport;
import network.superblock.api.slot.SuspendedPair;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.ChainId;
import network.superblock.slot.status.RecentSlotReports;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the registered rollups. */
@RestController
@ConditionalOnProperty("superblock.l1.url")
@RequestMapping("/api/v1/rollups")
class RollupController {

  private final RegistryReader registry;
  private final RecentSlotReports reports;

  RollupController(RegistryReader registry, RecentSlotReports reports) {
    this.registry = registry;
    this.reports = reports;
  }

  @GetMapping
  @Operation(summary = "Every registered rollup, as of the last finalized L1 block")
  RegistryReport rollups() {
    var view = registry.finalized();
    var current = reports.latest().map(SlotReport::rollups).orElse(List.of());
    return new RegistryReport(
        view.at(),
        view.rollups().values().stream().map(rollup -> report(rollup, current)).toList());
  }

  @GetMapping("/suspended-pairs")
  @Operation(summary = "The suspended pairs of rollups, as of the start of the slot")
  List<SuspendedPair> suspendedPairs() {
    return reports.suspended().entrySet().stream()
        .map(each ->
            new SuspendedPair(
                List.of(each.getKey().first(), each.getKey().second()), each.getValue()))
        .toList();
  }

  private static RollupReport report(RegisteredRollup rollup, List<ChainId> current) {
    return new RollupReport(
        rollup.chain(),
        rollup.kind(),
        rollup.admin(),
        rollup.active(),
        current.contains(rollup.chain()),
        rollup.startingSlot(),
        rollup.anchor(),
        rollup.sequencer(),
        rollup.coordinator(),
        rollup.mailbox(),
        rollup.endpoint());
  }
}
