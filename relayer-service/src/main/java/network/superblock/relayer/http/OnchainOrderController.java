package network.superblock.relayer.http;

import io.swagger.v3.oas.annotations.Operation;
import java.util.Optional;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OnchainOrderReport.OrderStatus;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayRow;
import network.superblock.service.http.ProblemType;
import network.superblock.service.postgres.Retention;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** Reports on the orders that users open on chain. See docs/apps/orders.md. */
@RestController
class OnchainOrderController {

  private final OnchainOrderRepository orders;
  private final RelayRepository relays;

  OnchainOrderController(OnchainOrderRepository orders, RelayRepository relays) {
    this.orders = orders;
    this.relays = relays;
  }

  @GetMapping("/api/v1/orders/{orderId}")
  @Operation(
      summary = "Say what has become of an order that was opened on chain",
      description =
          "The order is not found until the relayer has seen its block, or after a reorg has removed it.")
  Mono<OnchainOrderReport> order(@PathVariable String orderId) {
    if (!orderId.matches("0x\\p{XDigit}{64}")) {
      throw ProblemType.INVALID_PARAMETER.exception("an order's ID is 0x and 64 hex digits");
    }
    return orders
        .findById(Hash32.fromHex(orderId))
        .zipWhen(
            row -> relays.findById(row.id()).map(RelayRow::toRelay).singleOptional(),
            OnchainOrderController::reportOf)
        .switchIfEmpty(
            Mono.error(() ->
                ProblemType.NOT_FOUND.exception(
                    "The relayer has not seen the order %s. It may have been pruned: the relayer keeps one for %s after it ends"
                        .formatted(orderId, Retention.describe(RelayRepository.RETENTION)))));
  }

  private static OnchainOrderReport reportOf(OnchainOrderRow row, Optional<Relay> relay) {
    // The order's own row learns of a commit only when it is next due.
    var hasCommitted = relay.filter(it -> it.state() instanceof Relay.Committed).isPresent();
    var status = hasCommitted ? OrderStatus.FILLED : statusOf(row.stage());
    var isFilled = status == OrderStatus.FILLED;
    return new OnchainOrderReport(
        row.id(),
        row.chain(),
        row.account(),
        row.openingTx(),
        row.fillDeadline().getEpochSecond(),
        status,
        relay
            .flatMap(Relay::xt)
            .map(Relay.Xt::id)
            .filter(_ -> status != OrderStatus.REFUNDED)
            .orElse(null),
        isFilled ? null : row.reason(),
        isFilled ? null : row.revertData());
  }

  private static OrderStatus statusOf(OnchainOrderRow.Stage stage) {
    return switch (stage) {
      case FILLING, REFUNDING, ABANDONED -> OrderStatus.OPEN;
      case FILLED -> OrderStatus.FILLED;
      case REFUNDED -> OrderStatus.REFUNDED;
    };
  }
}
