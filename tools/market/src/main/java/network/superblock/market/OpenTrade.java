package network.superblock.market;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import network.superblock.api.order.OnchainOrderReport;
import network.superblock.api.order.OnchainOrderReport.OrderStatus;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.SubmissionReport;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.market.Trade.Outcome;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;
import org.springframework.http.codec.ServerSentEvent;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Drives a simulated user's trade to completion. A request that got no response may still have
 * taken effect, so once the trade is signed, only a definitive response ends it.
 */
final class OpenTrade {

  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final long LONGEST_PAUSE_MILLIS = 2_000;

  /** How often a wallet asks for its receipt. This is viem's shortest polling interval. */
  private static final Duration RECEIPT_INTERVAL = Duration.ofMillis(500);

  /** How often the SDKs look at the rollup while they follow an order's events. */
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(4);

  /** A wallet without a receipt sends its transaction again after this many polls. */
  private static final int POLLS_PER_SEND = 10;

  private final SuperblockClient network;
  private final TraderRole role;
  private final boolean missesMinimum;
  private final Instant sentAt;
  private final BooleanSupplier isWanted;
  private final List<String> setbacks = new CopyOnWriteArrayList<>();
  private volatile Optional<XtId> lastXt = Optional.empty();
  private volatile boolean relayerHasEvents = true;
  private Optional<Instant> firstRejectedAt = Optional.empty();
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private int attempts;
  private long gas;

  /**
   * Starts a simulated user's trade. Until the network accepts the trade, the user keeps retrying
   * as long as {@code isWanted} returns true.
   */
  OpenTrade(
      SuperblockClient network,
      TraderRole role,
      boolean missesMinimum,
      Instant sentAt,
      BooleanSupplier isWanted) {
    this.network = network;
    this.role = role;
    this.missesMinimum = missesMinimum;
    this.sentAt = sentAt;
    this.isWanted = isWanted;
  }

  TraderRole role() {
    return role;
  }

  boolean missesMinimum() {
    return missesMinimum;
  }

  /**
   * Submits a simulated user's self-signed xT, and waits for its outcome.
   *
   * @param signer prepares and signs the xT; not called again once it has returned one
   */
  Trade send(Supplier<XtRequest> signer) throws InterruptedException {
    return end(sign(signer, this::submit));
  }

  /**
   * Posts an order until one of its xTs commits or the relayer rejects it.
   *
   * @param signer quotes and signs the order; not called again once it has returned one
   * @param onXt is called for each xT that the relayer reports
   */
  Trade relay(Supplier<SignedOrder> signer, Consumer<XtId> onXt) throws InterruptedException {
    return end(sign(signer, order -> post(order, onXt)));
  }

  /** Sends what a user has signed, and waits for its outcome. */
  private interface Sender<T> {
    Outcome send(T signed) throws InterruptedException;
  }

  /** Repeats a quote until the user can sign or gives up, and then sends what it has signed. */
  private <T> Outcome sign(Supplier<T> signer, Sender<T> sender) throws InterruptedException {
    do {
      Optional<T> signed;
      try {
        signed = withBackOff(signer);
      } catch (XtException.WouldFail e) {
        setbacks.add("would-fail" + describe(e.reason()));
        return Outcome.REFUSED;
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          return Outcome.REFUSED;
        }
        continue;
      }
      return signed.isPresent() ? sender.send(signed.get()) : Outcome.ABANDONED;
    } while (isWanted.getAsBoolean());
    return Outcome.ABANDONED;
  }

  private Outcome post(SignedOrder order, Consumer<XtId> onXt) throws InterruptedException {
    while (true) {
      try {
        var response = withBackOff(() -> network.relayer().relay(order));
        if (response.isEmpty()) {
          return Outcome.ABANDONED;
        }
        var xt = requireNonNull(response.get().getBody()).xtId();
        onXt.accept(xt);
        if (follow(xt) == Outcome.COMMITTED) {
          return Outcome.COMMITTED;
        }
        pause();
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          return Outcome.REFUSED;
        }
      }
    }
  }

  /** Sends a sponsored transaction as a wallet does, until it has a receipt or is rejected. */
  Trade sendSponsored(NodeClient wallet, Supplier<SignedTransaction> signer)
      throws InterruptedException {
    SignedTransaction signed;
    try {
      signed = signer.get();
    } catch (NodeException _) {
      setbacks.add("no estimate");
      return end(Outcome.REFUSED);
    }
    for (var polls = 0; ; polls++) {
      try {
        if (polls > 0 && wallet.receipt(signed.hash()).isPresent()) {
          // A sponsored transaction can have a receipt before the queue knows that its xT
          // committed. So wait for the queue to report the outcome of the newest xT that contains
          // it.
          var newest = network.xts().withHash(signed.hash(), null).items().stream().findFirst();
          return end(newest.isPresent() ? outcomeOf(newest.get()) : Outcome.FAILED);
        }
        if (polls % POLLS_PER_SEND == 0 && !isAccepted(wallet, signed)) {
          setbacks.add("not accepted");
          return end(Outcome.REFUSED);
        }
      } catch (NodeException | ApiException _) {
        setbacks.add("no response");
      }
      Thread.sleep(RECEIPT_INTERVAL);
    }
  }

  /** A signed transaction that opens an on-chain order, and the earliest time to send it. */
  record Opening(LocalBatch transaction, Hash32 orderId, Instant notBefore) {}

  /**
   * Opens an order on chain, and follows it until the relayer reports its end.
   *
   * @param signer quotes the order and signs its transaction; not called again once it has
   * @param onXt is called for each xT that the relayer reports
   * @param onEnd is called with the order's ID and its outcome, if an order was signed
   */
  Trade open(Supplier<Opening> signer, Consumer<XtId> onXt, BiConsumer<Hash32, Outcome> onEnd)
      throws InterruptedException {
    try {
      return end(
          sign(
              signer,
              opening -> {
                var outcome = followOrder(opening, onXt);
                onEnd.accept(opening.orderId(), outcome);
                return outcome;
              }));
    } catch (NodeException _) {
      setbacks.add("no nonce");
      return end(Outcome.ABANDONED);
    }
  }

  /** Sends an order's transaction whenever it is in no block, as after a crash or a reorg. */
  private Outcome followOrder(Opening opening, Consumer<XtId> onXt) throws InterruptedException {
    var transaction = opening.transaction();
    Thread.sleep(Duration.between(Instant.now(), opening.notBefore()));
    while (true) {
      try {
        // Read the nonce first, so that a transaction that is mined meanwhile does not look
        // replaced.
        var isNonceUsed = transaction.isLastNonceUsed();
        var receipt = transaction.rollup().best().receipt(transaction.lastHash());
        if (receipt.map(it -> !it.succeeded()).orElse(isNonceUsed)) {
          setbacks.add("not opened");
          return Outcome.REFUSED;
        }
        if (receipt.isEmpty()) {
          var _ = transaction.offer();
        } else {
          var report = nextReport(opening, onXt);
          if (report.status() != OrderStatus.OPEN) {
            return report.status() == OrderStatus.FILLED ? Outcome.COMMITTED : Outcome.FAILED;
          }
        }
      } catch (ApiException.Refused e) {
        // The relayer knows an order only once it has read the order's block.
        if (!e.is("not-found")) {
          setbacks.add(e.problem().name());
        }
      } catch (NodeException | ApiException _) {
        setbacks.add("no response");
      }
      Thread.sleep(RECEIPT_INTERVAL);
    }
  }

  /**
   * Follows the relayer's events while the opening is in a block, as the SDKs do, or asks once if
   * the relayer sends none.
   */
  private OnchainOrderReport nextReport(Opening opening, Consumer<XtId> onXt) {
    var order = opening.orderId();
    var transaction = opening.transaction();
    var isLost =
        Flux.interval(LOOK_INTERVAL)
            .onBackpressureDrop()
            .publishOn(Schedulers.boundedElastic(), 1)
            .filter(_ -> transaction.rollup().best().receipt(transaction.lastHash()).isEmpty());
    return Flux.just(order)
        .filter(_ -> relayerHasEvents)
        .flatMap(network.relayer()::events)
        .doOnError(ApiException.Refused.class, e -> relayerHasEvents = !e.is("not-found"))
        .mapNotNull(ServerSentEvent::data)
        .takeUntilOther(isLost)
        .onErrorComplete(ApiException.class)
        .switchIfEmpty(
            Mono.fromSupplier(() -> network.relayer().order(order))
                .subscribeOn(Schedulers.boundedElastic()))
        .doOnNext(report -> {
          lastXt = Optional.ofNullable(report.xtId());
          lastXt.ifPresent(onXt);
        })
        .last()
        .blockOptional()
        .orElseThrow();
  }

  private Outcome outcomeOf(XtReport xt) throws InterruptedException {
    lastXt = Optional.of(xt.xtId());
    return xt.status().wasCommitted() ? Outcome.COMMITTED : follow(xt.xtId());
  }

  private static boolean isAccepted(NodeClient wallet, SignedTransaction signed) {
    try {
      wallet.send(signed.raw());
      return true;
    } catch (NodeException.Refused _) {
      return !wallet.call("eth_getTransactionByHash", signed.hash().toString()).isNull();
    }
  }

  /**
   * Submits an xT, and reads the outcome from the response or else from its events. A rejected
   * submission is not conclusive, because the queue may have accepted an earlier request whose
   * response was lost.
   */
  private Outcome submit(XtRequest xt) throws InterruptedException {
    lastXt = Optional.of(xt.id());
    while (true) {
      try {
        var timeline =
            withBackOff(() -> network.xts().submit(XtSubmission.of(xt), StatusName.COMMITTED))
                .map(SubmissionReport::timeline)
                .orElse(List.of());
        if (timeline.stream().anyMatch(OpenTrade::isOutcome)) {
          return outcomeOf(Flux.fromIterable(timeline));
        }
        break;
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          break;
        }
      }
    }
    return follow(xt.id());
  }

  private Outcome follow(XtId xt) throws InterruptedException {
    lastXt = Optional.of(xt);
    while (true) {
      try {
        return outcomeOf(network.events(xt));
      } catch (ApiException e) {
        if (givesUpAfter(e)) {
          return Outcome.REFUSED;
        }
      }
    }
  }

  private Outcome outcomeOf(Flux<EventReport> all) {
    var events = requireNonNull(all.takeUntil(OpenTrade::isOutcome).collectList().block());
    events.forEach(this::count);
    return events.getLast().status().wasCommitted() ? Outcome.COMMITTED : Outcome.FAILED;
  }

  private static boolean isOutcome(EventReport event) {
    return event.status().wasCommitted() || event.hasEnded();
  }

  private void count(EventReport event) {
    if (event.status() == StatusName.STARTED) {
      attempts++;
    } else if (event.results() != null) {
      gas =
          event.results().stream()
              .flatMap(leg -> leg.transactions().stream())
              .mapToLong(LegReport.TransactionReport::gasUsed)
              .sum();
    } else if (!event.status().wasCommitted() && (event.hasEnded() || event.reason() != null)) {
      setbacks.add(event.event() + describe(event.reason()));
    }
  }

  /** Records a failed request. Returns true if the failure is permanent; otherwise backs off. */
  private boolean givesUpAfter(ApiException failure) throws InterruptedException {
    if (failure instanceof ApiException.Refused refused) {
      setbacks.add(refused.problem().name() + describe(refused.problem().reason()));
      if (!refused.isTemporary()) {
        return true;
      }
    } else {
      setbacks.add(failure.isTemporary() ? "no response" : "bad response");
    }
    pause();
    return false;
  }

  /** Makes a request with back-off. Returns empty if the user gives up after an overload error. */
  private <T> Optional<T> withBackOff(Supplier<T> call) {
    return network.withBackOff(() -> {
      if (firstRejectedAt.isPresent() && !isWanted.getAsBoolean()) {
        return Optional.empty();
      }
      try {
        return Optional.of(call.get());
      } catch (ApiException.Refused refusal) {
        var isForLoad = refusal.is("overloaded") || refusal.is("relayer-busy");
        if (isForLoad && firstRejectedAt.isEmpty()) {
          firstRejectedAt = Optional.of(Instant.now());
          setbacks.add(refusal.problem().name());
        }
        throw refusal;
      }
    });
  }

  /** Sleeps with exponential back-off and jitter, so that users do not retry simultaneously. */
  private void pause() throws InterruptedException {
    Thread.sleep(ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis));
    pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
  }

  private Trade end(Outcome outcome) {
    return new Trade(
        role,
        missesMinimum,
        sentAt,
        firstRejectedAt,
        Instant.now(),
        outcome,
        lastXt,
        attempts,
        gas,
        setbacks);
  }

  private static String describe(@Nullable XtReason reason) {
    if (reason == null) {
      return "";
    }
    return " " + reason.kind() + (reason.cause() == null ? "" : " " + reason.cause());
  }

  @Override
  public String toString() {
    return "a trade since %s, with the xT %s, after %s"
        .formatted(
            sentAt,
            lastXt.map(XtId::toString).orElse("unknown"),
            setbacks.stream().distinct().toList());
  }
}
