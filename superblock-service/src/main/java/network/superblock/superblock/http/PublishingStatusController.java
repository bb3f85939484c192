package network.superblock.superblock.http;

import io.swagger.v3.oas.annotations.Operation;
import network.superblock.api.superblock.SettlementReport;
import network.superblock.api.superblock.SettlementReport.PublishingFacts;
import network.superblock.api.superblock.SettlementReport.PublishingState;
import network.superblock.clients.l1.L1Properties;
import network.superblock.ethereum.Address;
import network.superblock.superblock.PublishingStatus;
import network.superblock.superblock.PublishingStatus.Behind;
import network.superblock.superblock.PublishingStatus.Halted;
import network.superblock.superblock.PublishingStatus.Held;
import network.superblock.superblock.PublishingStatus.Starting;
import network.superblock.superblock.PublishingStatus.Stuck;
import network.superblock.superblock.PublishingStatus.Unavailable;
import network.superblock.superblock.PublishingStatus.Working;
import network.superblock.superblock.metrics.PublishingHealth;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
@RequestMapping("/api/v1/settlement")
class PublishingStatusController {

  private final PublishingHealth health;
  private final Address contract;
  private final JsonMapper json;

  PublishingStatusController(PublishingHealth health, L1Properties l1, JsonMapper json) {
    this.health = health;
    this.contract = l1.settlementAddress();
    this.json = json;
  }

  @GetMapping
  @Operation(summary = "Get the status of publishing to L1, and what blocks it")
  SettlementReport settlement() {
    var publishing = health.status();
    return new SettlementReport(
        contract, nameOf(publishing), json.convertValue(publishing, PublishingFacts.class));
  }

  private static PublishingState nameOf(PublishingStatus publishing) {
    return switch (publishing) {
      case Starting _ -> PublishingState.STARTING;
      case Working _ -> PublishingState.WORKING;
      case Held _ -> PublishingState.HELD;
      case Behind _ -> PublishingState.BEHIND;
      case Stuck _ -> PublishingState.STUCK;
      case Halted _ -> PublishingState.HALTED;
      case Unavailable _ -> PublishingState.UNAVAILABLE;
    };
  }
}
