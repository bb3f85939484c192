package network.superblock.relayer;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import network.superblock.ethereum.ChainId;
import network.superblock.relayer.domain.EscrowEvent;
import network.superblock.relayer.domain.EscrowEvent.Escrow;
import network.superblock.relayer.domain.EscrowEvent.Fill;
import network.superblock.relayer.domain.EscrowLifecycle;
import network.superblock.relayer.domain.EscrowLifecycle.Step;
import network.superblock.relayer.domain.EscrowedOrder;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.relayer.postgres.OnchainOrderRow.Stage;
import network.superblock.relayer.postgres.RelayRepository;
import org.springframework.stereotype.Component;

/** Reads and stores the states of on-chain orders. Methods block. Thread-safe. */
@Component
final class EscrowedOrders {

  private final OnchainOrderRepository table;
  private final RelayRepository relays;
  private final OrderReads reads;
  private final InstantSource clock;
  private final MeterRegistry meters;

  EscrowedOrders(
      OnchainOrderRepository table,
      RelayRepository relays,
      OrderReads reads,
      InstantSource clock,
      MeterRegistry meters) {
    this.table = table;
    this.relays = relays;
    this.reads = reads;
    this.clock = clock;
    this.meters = meters;
  }

  List<OnchainOrderRow> dueForFill(ChainId chain, int limit) {
    return table.due(chain, /* toFill= */ true, clock.instant(), limit).toStream().toList();
  }

  List<OnchainOrderRow> dueForRefund(ChainId chain, int limit) {
    return table.due(chain, /* toFill= */ false, clock.instant(), limit).toStream().toList();
  }

  /** Looks at a due order's escrow and its last xT, and returns the step that follows. */
  Step observe(EscrowedOrder order) {
    // The event has just shown that a new order is open.
    var isNew = order.state() instanceof EscrowedOrder.Filling it && it.attempts() == 0;
    var escrow = isNew ? Escrow.OPEN : reads.escrowOf(order.terms());
    var fill = relays.findById(order.id()).map(it -> Fill.of(it.toRelay())).blockOptional();
    return on(order, new EscrowEvent.Observed(escrow, fill.orElse(Fill.NONE)));
  }

  Step on(EscrowedOrder order, EscrowEvent event) {
    return EscrowLifecycle.on(order, event, clock.instant());
  }

  /** Stores an order's next row, and counts the order if it has closed. */
  void store(OnchainOrderRow before, OnchainOrderRow after) {
    var refundedBy = after.stage() == Stage.REFUNDED ? reads.head(after.chain()).height() : 0;
    table.update(after, refundedBy, clock.instant()).block();
    if (after.dueAt() == null && after.stage() != before.stage()) {
      var outcome = after.stage().name().toLowerCase(Locale.ROOT);
      meters
          .counter(
              "superblock.relayer.onchain.orders",
              "chain",
              after.chain().toString(),
              "outcome",
              outcome)
          .increment();
    }
  }
}
