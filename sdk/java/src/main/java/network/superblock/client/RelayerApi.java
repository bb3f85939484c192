package network.superblock.client;

import network.superblock.api.Page;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.OrderReport;
import network.superblock.api.order.RelayedOrder;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.SponsoredTxReport;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import reactor.core.publisher.Flux;

/** Calls the relayer. See docs/apps/orders.md. */
@HttpExchange("/api/v1")
public interface RelayerApi {

  /** Returns the relayer's addresses and the fee rates of the tokens that it accepts. */
  @GetExchange("/relayer")
  RelayerTerms terms();

  /** Predicts an unsigned order's result and fee, or fails if the relayer would reject it. */
  @PostExchange("/orders/quote")
  OrderQuote quote(@RequestBody UnsignedOrder order);

  /**
   * Relays an order. If its xT ends without a commit, post the order again to get its next xT. The
   * status is 202 for a new xT, and 200 for one that was under way or committed already.
   */
  @PostExchange("/orders")
  ResponseEntity<RelayedOrder> relay(@RequestBody SignedOrder order);

  /** Returns the status of an on-chain order. It is not found until the relayer has seen it. */
  @GetExchange("/orders/{orderId}")
  OnchainOrderReport order(@PathVariable Hash32 orderId);

  /**
   * Streams an on-chain order's report, from when the relayer has seen it until it is filled or
   * refunded. It also ends or fails when its connection does.
   */
  @GetExchange(url = "/orders/{orderId}/events", accept = "text/event-stream")
  Flux<ServerSentEvent<OnchainOrderReport>> events(@PathVariable Hash32 orderId);

  /** Lists a user's signed and on-chain orders, newest first. */
  @GetExchange("/orders")
  Page<OrderReport> ordersOf(
      @RequestParam Address user,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor);

  /** Returns the status of a transaction that a wallet has sent through the relayer. */
  @GetExchange("/relayer/transactions/{hash}")
  SponsoredTxReport transaction(@PathVariable Hash32 hash);
}
