package network.superblock.market;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import network.superblock.api.order.OrderQuote;
import network.superblock.client.ReusableQuote;
import network.superblock.client.SuperblockClient;

/** Keeps the quotes for a swap that an app's server would hand to all of its users. Thread-safe. */
final class SharedQuotes {

  /** How long the TypeScript SDK reuses an order's quote. */
  private static final Duration ORDER_QUOTE_LIFETIME = Duration.ofSeconds(30);

  private record Kept(OrderQuote quote, Instant expiry) {}

  private final ReusableQuote ofCalls;
  private volatile Optional<Kept> ofOrders = Optional.empty();

  SharedQuotes(SuperblockClient client) {
    this.ofCalls = new ReusableQuote(client);
  }

  /** Returns the quote for self-signed swaps, which a user renews through its own client. */
  ReusableQuote ofCalls(SuperblockClient user) {
    return ofCalls.through(user);
  }

  /** Returns the quote for orders. If it is missing or old, {@code request} replaces it. */
  OrderQuote ofOrders(Supplier<OrderQuote> request) {
    var now = Instant.now();
    return ofOrders
        .filter(kept -> now.isBefore(kept.expiry()))
        .map(Kept::quote)
        .orElseGet(() -> {
          var quote = request.get();
          ofOrders = Optional.of(new Kept(quote, now.plus(ORDER_QUOTE_LIFETIME)));
          return quote;
        });
  }
}
