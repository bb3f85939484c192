package network.superblock.slot.http;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.SortedSet;
import network.superblock.clients.l1.RegistryReader;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.L1BlockRef;
import network.superblock.slot.status.RecentSlotReports;
import network.superblock.slot.status.SlotReport;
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

  /**
   * The registry as of a finalized L1 block.
   *
   * @param at that block
   */
  record Registry(L1BlockRef at, List<RollupReport> rollups) {}

  /**
   * One rollup.
   *
   * @param active whether it is registered as active from its starting slot on
   * @param inCurrentSlot whether it takes part in the slot in progress
   */
  record RollupReport(
      ChainId chainId,
      RollupKind kind,
      Address admin,
      boolean active,
      boolean inCurrentSlot,
      Slot startingSlot,
      BlockRef anchor,
      Address sequencer,
      Address coordinator,
      Address mailbox,
      String endpoint) {

    static RollupReport of(RegisteredRollup rollup, List<ChainId> current) {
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

  @GetMapping
  @Operation(summary = "Every registered rollup, as of the last finalized L1 block")
  Registry rollups() {
    var view = registry.finalized();
    var current = reports.latest().map(SlotReport::rollups).orElse(List.of());
    return new Registry(
        view.at(),
        view.rollups().values().stream().map(rollup -> RollupReport.of(rollup, current)).toList());
  }

  /**
   * Two rollups that run no xT with each other.
   *
   * @param resetBy those of the two whose admin has resumed the pair already
   */
  record SuspendedPair(List<ChainId> chainIds, SortedSet<ChainId> resetBy) {}

  @GetMapping("/suspended-pairs")
  @Operation(summary = "The suspended pairs of rollups, as of the start of the slot")
  List<SuspendedPair> suspendedPairs() {
    return reports.suspended().entrySet().stream()
        .map(each ->
            new SuspendedPair(
                List.of(each.getKey().first(), each.getKey().second()), each.getValue()))
        .toList();
  }
}
