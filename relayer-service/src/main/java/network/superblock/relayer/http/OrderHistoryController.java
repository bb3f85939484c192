package network.superblock.relayer.http;

import static java.util.Objects.requireNonNull;

import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Pattern;
import network.superblock.api.Page;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OnchainOrderReport.OrderStatus;
import network.superblock.api.order.OrderReport;
import network.superblock.api.order.OrderReport.OrderKind;
import network.superblock.api.order.OrderReport.OrderRefund;
import network.superblock.api.order.OrderReport.OrderStage;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.RelayView;
import network.superblock.relayer.onchain.OrderScanner;
import network.superblock.relayer.orders.OrderSummary;
import network.superblock.relayer.postgres.OrderHistory;
import network.superblock.service.http.Cursor;
import network.superblock.service.http.EventStreams;
import network.superblock.service.http.PageRequest;
import network.superblock.service.http.ProblemType;
import network.superblock.service.postgres.ReadPool;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reports on users' orders. See docs/apps/orders.md, "History". */
@RestController
class OrderHistoryController {

  /** The cursor of the first page. */
  private static final Instant FAR_FUTURE = Instant.parse("9999-01-01T00:00:00Z");

  private static final Pattern CURSOR = Pattern.compile("(\\d{1,17}) (0x\\p{XDigit}{64})");

  private final OrderHistory history;
  private final OrderScanner scanner;
  private final RelayView view;
  private final EventStreams streams;
  private final InstantSource clock;

  OrderHistoryController(
      OrderHistory history,
      OrderScanner scanner,
      RelayView view,
      EventStreams streams,
      InstantSource clock) {
    this.history = history;
    this.scanner = scanner;
    this.view = view;
    this.streams = streams;
    this.clock = clock;
  }

  @GetMapping("/api/v1/orders")
  @Operation(
      summary = "A user's signed and on-chain orders, newest first",
      description =
          "An order is listed for as long as the queue keeps its xT, and an open one until it closes.")
  Mono<Page<OrderReport>> orders(
      @Parameter(description = "the account whose tokens the orders spend") @RequestParam
          String user,
      @RequestParam(required = false) @Nullable Integer limit,
      @RequestParam(required = false) @Nullable String cursor) {
    var request = PageRequest.of(limit, cursor);
    var last = request.after().map(it -> CURSOR.matcher(it.key()));
    if (last.filter(it -> !it.matches()).isPresent()) {
      throw ProblemType.INVALID_PARAMETER.exception("cursor must come from a previous page");
    }
    var before =
        last.map(it -> Instant.EPOCH.plus(Long.parseLong(it.group(1)), ChronoUnit.MICROS))
            .orElse(FAR_FUTURE);
    var id = last.map(it -> Hash32.fromHex(it.group(2))).orElse(Hash32.ZERO);
    return history
        .ofUser(addressOf(user), before, id, request.fetch())
        .map(this::reportOf)
        .collectList()
        .map(all ->
            request.page(
                all,
                it ->
                    new Cursor(
                        ChronoUnit.MICROS.between(Instant.EPOCH, it.receivedAt())
                            + " "
                            + it.orderId())));
  }

  @GetMapping("/api/v1/orders/{orderId}")
  @Operation(
      summary = "Say what has become of an order that was opened on chain",
      description =
          "The order is not found until the relayer has seen its block, or after a reorg has removed it.")
  Mono<OnchainOrderReport> order(@PathVariable String orderId) {
    return find(idOf(orderId))
        .switchIfEmpty(
            Mono.error(() ->
                ProblemType.NOT_FOUND.exception(
                    "The relayer has not seen the order %s. It may have been pruned: the relayer keeps one as long as its xT"
                        .formatted(orderId))));
  }

  @GetMapping(
      path = "/api/v1/orders/{orderId}/events",
      produces = MediaType.TEXT_EVENT_STREAM_VALUE)
  @Operation(
      operationId = "orderEvents",
      summary = "Follow an on-chain order",
      description =
          "Each event is the order's whole report. The first comes once the relayer has seen the order, and"
              + " the stream ends when it is filled or refunded.")
  Flux<ServerSentEvent<OnchainOrderReport>> events(@PathVariable String orderId) {
    var id = idOf(orderId);
    return streams.states(
        "order",
        ReadPool.run(Mono.defer(() -> find(id))).singleOrEmpty(),
        view.changesOf(id),
        it -> it.status() != OrderStatus.OPEN);
  }

  private Mono<OnchainOrderReport> find(Hash32 id) {
    return history
        .onchain(id)
        .map(this::onchainReportOf)
        .switchIfEmpty(Mono.fromRunnable(scanner::expectOrders));
  }

  private OnchainOrderReport onchainReportOf(OrderHistory.Entry entry) {
    var report = reportOf(entry);
    return new OnchainOrderReport(
        entry.id(),
        entry.chain(),
        entry.account(),
        requireNonNull(entry.openingTx()),
        requireNonNull(entry.fillDeadline()).getEpochSecond(),
        OrderStatus.valueOf(entry.status().name()),
        report.xtId(),
        report.reason(),
        report.revertData(),
        report.refundProblem(),
        report.fillTransaction(),
        report.refund());
  }

  private OrderReport reportOf(OrderHistory.Entry it) {
    var isFilled = it.status() == OrderStage.FILLED;
    var summary = Optional.ofNullable(it.summary()).map(OrderSummary::new);
    // A signed order's amounts would let anybody front-run it.
    var isSecret =
        it.kind() == OrderKind.SIGNED
            && !isFilled
            && summary.filter(known -> known.deadline().isAfter(clock.instant())).isPresent();
    var shown = summary.filter(_ -> !isSecret);
    var refund =
        it.status() == OrderStage.REFUNDED && it.closingTx() != null && it.refunded() != null
            ? new OrderRefund(
                it.closingTx(),
                it.refunded().toBigInteger(),
                requireNonNull(it.refundFeePaid()).toBigInteger())
            : null;
    return new OrderReport(
        it.id(),
        it.kind(),
        it.chain(),
        it.account(),
        it.at(),
        it.status(),
        Optional.ofNullable(it.fillDeadline())
            .or(() -> shown.map(OrderSummary::deadline))
            .map(Instant::getEpochSecond)
            .orElse(null),
        shown.map(OrderSummary::amounts).orElse(null),
        it.openingTx(),
        it.xt(),
        isFilled && it.xt() == null ? it.closingTx() : null,
        refund,
        isFilled || isSecret ? null : it.reason(),
        isFilled || isSecret ? null : it.revertData(),
        it.status() == OrderStage.OPEN ? it.refundProblem() : null);
  }

  private static Hash32 idOf(String text) {
    if (!text.matches("0x\\p{XDigit}{64}")) {
      throw ProblemType.INVALID_PARAMETER.exception("an order's ID is 0x and 64 hex digits");
    }
    return Hash32.fromHex(text);
  }

  private static Address addressOf(String text) {
    try {
      return Address.fromHex(text);
    } catch (IllegalArgumentException e) {
      throw ProblemType.INVALID_PARAMETER.exception("user is not valid: " + e.getMessage());
    }
  }
}
