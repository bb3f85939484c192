package network.superblock.relayer;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.relay.RelayEvent;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Counts what the relayer's domain does, and reports the refunds that go wrong. */
@Component
final class RelayerMeters {

  /** A refund that takes longer than this is logged. */
  private static final Duration OVERDUE = Duration.ofMinutes(5);

  private static final Logger log = LoggerFactory.getLogger(RelayerMeters.class);

  private record Overdue(AtomicLong seconds, OutageLog log) {}

  private final Map<ChainId, Overdue> overdue = new HashMap<>();
  private final MeterRegistry meters;

  RelayerMeters(Terms terms, MeterRegistry meters) {
    this.meters = meters;
    for (var chain : terms.chains()) {
      var seconds = new AtomicLong();
      overdue.put(
          chain,
          new Overdue(seconds, new OutageLog(log, "rollup " + chain + " has no overdue refund")));
      Gauge.builder("superblock.relayer.overdue", seconds::get)
          .description("How long ago the deadline of the relayer's oldest open order has passed")
          .baseUnit("seconds")
          .tag("chain", chain.toString())
          .register(meters);
    }
  }

  void watchOverdue(Relayer domain, Instant now) {
    overdue.forEach((chain, it) -> {
      var oldest = domain.oldestOverdue(chain, now);
      var delay =
          oldest
              .map(order -> Duration.between(order.deposit().fillDeadline(), now))
              .orElse(Duration.ZERO);
      it.seconds().set(delay.toSeconds());
      if (delay.compareTo(OVERDUE) > 0) {
        it.log()
            .failed(
                "the refund of the order %s on rollup %s is overdue. %s"
                    .formatted(
                        oldest.orElseThrow().id(),
                        chain,
                        UntrustedText.clean(oldest.orElseThrow().refundProblem())));
      } else {
        it.log().worked();
      }
    });
  }

  void countXt(RelayEvent end) {
    var outcome = "refused";
    if (end instanceof RelayEvent.Reported(var status)) {
      outcome = tagOf(status.wasCommitted() ? StatusName.COMMITTED : status);
    }
    meters.counter("superblock.relayer.xts", "outcome", outcome).increment();
  }

  void countOrder(EscrowedOrder order) {
    if (!(order.state() instanceof EscrowedOrder.Scheduled)) {
      var stage = OnchainOrderRow.Stage.of(order.state());
      count("superblock.relayer.onchain.orders", order.deposit().chain(), stage);
    }
  }

  void countRefund(EscrowEffect.CountRefund refund) {
    count("superblock.relayer.refunds", refund.chain(), refund.outcome());
    if (refund.outcome() == EscrowEffect.RefundOutcome.REVERTED) {
      log.warn(
          "the refund of the order {} on rollup {} has reverted", refund.order(), refund.chain());
    }
  }

  private void count(String name, ChainId chain, Enum<?> outcome) {
    meters.counter(name, "chain", chain.toString(), "outcome", tagOf(outcome)).increment();
  }

  private static String tagOf(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
