package network.superblock.relayer.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.RelayedOrder;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.order.RelayerTerms.TokenFee;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.contracts.AppContracts;
import network.superblock.relayer.KeyPool;
import network.superblock.relayer.OrderQuotes;
import network.superblock.relayer.OrderRelay;
import network.superblock.relayer.RelayResult;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayerProperties;
import network.superblock.service.http.ProblemException;
import network.superblock.service.http.ProblemType;
import network.superblock.service.openapi.DeclaresProblems;
import network.superblock.service.security.Caller;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Serves the relayer's API. See docs/apps/orders.md. */
@RestController
class OrderController implements DeclaresProblems {

  private static final ProblemType WOULD_FAIL =
      new ProblemType("would-fail", HttpStatus.UNPROCESSABLE_CONTENT, "The order would fail");

  private static final ProblemType BUSY =
      new ProblemType("relayer-busy", HttpStatus.SERVICE_UNAVAILABLE, "The relayer is busy");

  private static final ProblemType UNAVAILABLE =
      new ProblemType(
          "rollup-unavailable", HttpStatus.SERVICE_UNAVAILABLE, "A rollup takes no orders now");

  private final RelayerProperties settings;
  private final KeyPool keys;
  private final OrderQuotes quotes;
  private final OrderRelay relay;
  private final MeterRegistry meters;

  OrderController(
      RelayerProperties settings,
      KeyPool keys,
      OrderQuotes quotes,
      OrderRelay relay,
      MeterRegistry meters) {
    this.settings = settings;
    this.keys = keys;
    this.quotes = quotes;
    this.relay = relay;
    this.meters = meters;
  }

  @Override
  public List<ProblemType> problemsOf(HttpMethod method) {
    var refusals = Stream.of(Refusal.values()).map(OrderController::typeOf);
    return method.equals(HttpMethod.POST)
        ? Stream.concat(refusals, Stream.of(WOULD_FAIL, BUSY, UNAVAILABLE, ProblemType.OVERLOADED))
            .toList()
        : List.of();
  }

  @GetMapping("/api/v1/relayer")
  @Operation(summary = "The relayer's addresses, and its rate for each token")
  RelayerTerms terms() {
    return new RelayerTerms(
        settings.feeRecipient(),
        AppContracts.newest(settings.mailbox()).orders(),
        AppContracts.all(settings.mailbox()).stream().map(AppContracts::orders).toList(),
        settings.chains(),
        settings.fees().stream()
            .map(fee -> new TokenFee(fee.chain(), fee.token(), fee.perEther().toString()))
            .toList(),
        settings.otherTokensFree(),
        keys.addresses());
  }

  @PostMapping(path = "/api/v1/orders/quote", consumes = "application/json")
  @Operation(
      summary = "Say what an order would return, and which fee to state",
      description =
          "It checks the order's rollups, token, cost and minimum as for a signed or opened order. An on-chain order must fail outside an xT.")
  Mono<OrderQuote> quote(@RequestBody UnsignedOrder order, ServerWebExchange exchange) {
    return quotes
        .quote(Caller.of(exchange).name().value(), order)
        .map(result -> {
          if (result instanceof RelayResult.Quoted(var quote)) {
            return quote;
          }
          throw problemOf(result, ProblemType::exception);
        });
  }

  @PostMapping(path = "/api/v1/orders", consumes = "application/json")
  @Operation(
      summary = "Relay a signed order",
      description =
          "If its xT ends without a commit, post the same order again: the response is the next xT,"
              + " or the reason why there is none.")
  @ApiResponse(responseCode = "202", description = "Its xT is queued")
  @ApiResponse(responseCode = "200", description = "Its xT is under way or committed already")
  Mono<ResponseEntity<RelayedOrder>> relay(
      @RequestBody SignedOrder order, ServerWebExchange exchange) {
    return relay.relay(Caller.of(exchange).name().value(), order).map(this::outcome);
  }

  private ResponseEntity<RelayedOrder> outcome(RelayResult result) {
    if (!(result instanceof RelayResult.Relayed(var xt, var isNew))) {
      throw problemOf(result, this::refuse);
    }
    count(isNew ? "relayed" : "known");
    return ResponseEntity.status(isNew ? HttpStatus.ACCEPTED : HttpStatus.OK)
        .location(URI.create("/api/v1/xts/" + xt))
        .body(new RelayedOrder(xt));
  }

  private static ProblemException problemOf(
      RelayResult result, BiFunction<ProblemType, String, ProblemException> make) {
    return switch (result) {
      case RelayResult.WouldFail(var reason) -> {
        var problem = make.apply(WOULD_FAIL, reason.summary());
        problem.getBody().setProperty("reason", reason);
        yield problem;
      }
      case RelayResult.Refused(var refusal, var detail) -> make.apply(typeOf(refusal), detail);
      case RelayResult.Overloaded(var detail) -> make.apply(ProblemType.OVERLOADED, detail);
      case RelayResult.Unavailable(var detail) -> make.apply(UNAVAILABLE, detail);
      case RelayResult.Busy(var detail) -> make.apply(BUSY, detail);
      case RelayResult.Relayed _, RelayResult.Quoted _ ->
          throw new IllegalArgumentException("no refusal: " + result);
    };
  }

  private ProblemException refuse(ProblemType type, String detail) {
    count(type.name());
    return type.exception(detail);
  }

  private void count(String outcome) {
    meters.counter("superblock.relayer.orders", "response", outcome).increment();
  }

  private static ProblemType typeOf(Refusal refusal) {
    var status =
        refusal == Refusal.NONCE_TAKEN ? HttpStatus.CONFLICT : HttpStatus.UNPROCESSABLE_CONTENT;

    var name = refusal.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new ProblemType(name, status, "The relayer refuses the order");
  }
}
