package network.superblock.relayer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.client.ApiException;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.UntrustedText;
import network.superblock.relayer.domain.EscrowEvent;
import network.superblock.relayer.domain.EscrowLifecycle.Effect;
import network.superblock.relayer.postgres.OnchainOrderRow;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Passes the on-chain orders that are due to {@link OrderRelay}. Thread-safe. */
@Component
final class OrderFiller {

  /**
   * The most attempts that run at a time for one rollup. Each holds a key while it simulates. Only
   * half of them may be retries, so that slow orders which keep failing do not delay new ones.
   */
  private static final int CONCURRENCY = 4;

  private static final int MAX_REASON_LENGTH = 1_000;
  private static final RelayResult NETWORK_FAILED =
      new RelayResult.Busy("The queue did not respond to the relayer, or refused its request");
  private static final Logger log = LoggerFactory.getLogger(OrderFiller.class);

  private final Map<ChainId, Set<Hash32>> running = new ConcurrentHashMap<>();
  private final OutageLog failures = new OutageLog(log, "filling orders works again");

  private final OpenEvents events;
  private final EscrowedOrders orders;
  private final OrderRelay relay;
  private final Outbox outbox;

  OrderFiller(RelayerProperties settings, EscrowedOrders orders, OrderRelay relay, Outbox outbox) {
    this.events = new OpenEvents(settings);
    this.orders = orders;
    this.relay = relay;
    this.outbox = outbox;
  }

  /**
   * Starts the steps that are due on a rollup, which blocks. Each step starts the next ones when it
   * ends, and the result completes when none is left.
   */
  Mono<Void> fillDue(ChainId chain) {
    return Mono.fromFuture(startDue(chain), true);
  }

  private CompletableFuture<Void> startDue(ChainId chain) {
    var busy = running.computeIfAbsent(chain, _ -> ConcurrentHashMap.newKeySet());
    var started = new ArrayList<CompletableFuture<Void>>();
    synchronized (busy) {
      // A step may end during the query, which may then return its order's earlier state.
      var before = List.copyOf(busy);
      if (outbox.isCurrent() && before.size() < CONCURRENCY) {
        for (var row : orders.dueForFill(chain, CONCURRENCY)) {
          var limit = row.attempts() == 0 ? CONCURRENCY : CONCURRENCY / 2;
          if (!before.contains(row.id()) && busy.size() < limit) {
            started.add(start(row, busy));
          }
        }
      }
    }
    return CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> start(OnchainOrderRow row, Set<Hash32> busy) {
    busy.add(row.id());
    return CompletableFuture.supplyAsync(() -> advance(row), Thread::startVirtualThread)
        .whenComplete((_, _) -> busy.remove(row.id()))
        .thenComposeAsync(
            hadKey -> {
              failures.worked();
              return hadKey ? startDue(row.chain()) : CompletableFuture.completedFuture(null);
            },
            Thread::startVirtualThread)
        .exceptionally(failure -> {
          failures.failed("filling orders fails: " + Failures.describe(failure));
          return null;
        });
  }

  /** Runs an order's next step. Returns false if that has to wait for a free key. */
  private boolean advance(OnchainOrderRow row) {
    var order = row.toOrder();
    var step = orders.observe(order);
    var next = row.with(step.order());
    // The attempt counts even if it throws, because an order can make its simulation time out.
    try {
      if (step.effect() != Effect.FILL) {
        return true;
      }
      var result = relay.fill(order.id(), events.orderOf(order.terms(), row.event()));
      var hadKey = !result.equals(OrderRelay.NO_KEY);
      var after = hadKey ? step : orders.on(order, new EscrowEvent.Postponed());
      next = explained(row.with(after.order()), result);
      return hadKey;
    } catch (ApiException e) {
      next = explained(next, NETWORK_FAILED);
      throw e;
    } finally {
      orders.store(row, next);
    }
  }

  private static OnchainOrderRow explained(OnchainOrderRow row, RelayResult result) {
    return switch (result) {
      case RelayResult.WouldFail(var reason) ->
          row.failing(clean(reason.summary()), reason.revertData());
      case RelayResult.Refused(_, var detail) -> row.failing(clean(detail), null);
      case RelayResult.Unavailable(var detail) -> row.failing(clean(detail), null);
      // A passing cause does not replace one that the user can act on.
      case RelayResult.Busy(var detail) when row.reason() == null ->
          row.failing(clean(detail), null);
      case RelayResult.Overloaded(var detail) when row.reason() == null ->
          row.failing(clean(detail), null);
      case RelayResult.Overloaded _,
          RelayResult.Busy _,
          RelayResult.Relayed _,
          RelayResult.Quoted _ ->
          row;
    };
  }

  private static String clean(String reason) {
    return UntrustedText.clean(reason, MAX_REASON_LENGTH);
  }
}
