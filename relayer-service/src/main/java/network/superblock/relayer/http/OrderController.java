package network.superblock.relayer.http;

import io.micrometer.core.instrument.MeterRegistry;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.RelayedOrder;
import network.superblock.api.order.RelayerTerms;
import network.superblock.api.order.RelayerTerms.TokenFee;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.contracts.AppContracts;
import network.superblock.relayer.RelayerProperties;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.Failure.Refused;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.onchain.OrderScanner;
import network.superblock.relayer.orders.SignedOrders;
import network.superblock.relayer.quotes.OrderQuotes;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.service.http.ProblemException;
import network.superblock.service.http.ProblemType;
import network.superblock.service.jsonrpc.CallTrace;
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
  private final SigningKeys keys;
  private final OrderQuotes quotes;
  private final SignedOrders orders;
  private final OrderScanner scanner;
  private final MeterRegistry meters;

  OrderController(
      RelayerProperties settings,
      SigningKeys keys,
      OrderQuotes quotes,
      SignedOrders orders,
      OrderScanner scanner,
      MeterRegistry meters) {
    this.settings = settings;
    this.keys = keys;
    this.quotes = quotes;
    this.orders = orders;
    this.scanner = scanner;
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
    if (order.opensOnchain()) {
      scanner.expectOrders();
    }
    return forCaller(exchange, caller -> quotes.quote(caller, order))
        .timeout(
            ApiLimits.RELAYER_TIMEOUT,
            Mono.error(() -> BUSY.exception("The relayer has no quote yet. Retry the request")))
        .map(result ->
            switch (result) {
              case OrderQuotes.Quoted(var quote) -> quote;
              case OrderQuotes.NotQuoted(var cause) ->
                  throw problemOf(cause, ProblemType::exception);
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
    return forCaller(exchange, caller -> orders.relay(caller, order)).map(this::responseTo);
  }

  /** Runs blocking work on a virtual thread. It goes on if the caller leaves. */
  private static <T> Mono<T> forCaller(ServerWebExchange exchange, Function<String, T> work) {
    var caller = Caller.of(exchange).name().value();
    return Mono.fromFuture(
        () ->
            CompletableFuture.supplyAsync(
                () -> CallTrace.callFor(caller, () -> work.apply(caller)),
                Thread::startVirtualThread),
        /* suppressCancel= */ true);
  }

  private ResponseEntity<RelayedOrder> responseTo(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Relayed(var xt, var isNew) -> {
        count(isNew ? "relayed" : "known");
        yield ResponseEntity.status(isNew ? HttpStatus.ACCEPTED : HttpStatus.OK)
            .location(URI.create("/api/v1/xts/" + xt))
            .body(new RelayedOrder(xt));
      }
      case Outcome.Failed(var cause) -> throw problemOf(cause, this::refuse);
      case Outcome.Kept(var cause) ->
          throw refuse(BUSY, "The order waits, and the relayer keeps trying. " + cause.detail());
      case Outcome.Unknown(var cause) -> throw refuse(BUSY, cause.detail() + ". Retry the request");
      case Outcome.KeptAborting _, Outcome.Ended _ ->
          throw new IllegalStateException("no outcome of a signed order: " + outcome);
    };
  }

  private static ProblemException problemOf(
      Failure failure, BiFunction<ProblemType, String, ProblemException> make) {
    return switch (failure) {
      case Failure.WouldFail it -> {
        var reason = NetworkFailures.reasonOf(it);
        var problem = make.apply(WOULD_FAIL, reason.summary());
        problem.getBody().setProperty("reason", reason);
        yield problem;
      }
      case Refused(var refusal, var detail) -> make.apply(typeOf(refusal), detail);
      case Failure.Delayed(var delay, var detail) ->
          make.apply(
              switch (delay) {
                case OVERLOADED -> ProblemType.OVERLOADED;
                case ROLLUP_UNAVAILABLE -> UNAVAILABLE;
                case NO_RESPONSE -> ProblemType.UNAVAILABLE;
                case QUEUE_CLOSED, NOT_IN_TIME -> BUSY;
              },
              detail);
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
