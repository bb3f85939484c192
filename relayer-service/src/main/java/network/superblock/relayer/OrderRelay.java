package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.scp.LegBudget;
import network.superblock.relayer.RelayResult.Busy;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayResult.Refused;
import network.superblock.relayer.RelayResult.Relayed;
import network.superblock.relayer.RelayResult.WouldFail;
import network.superblock.relayer.postgres.OrderRepository;
import network.superblock.relayer.postgres.OrderRepository.OrderRow;
import network.superblock.relayer.postgres.OrderRepository.Status;
import network.superblock.relayer.postgres.OrderRepository.UserCredit;
import network.superblock.relayer.postgres.OrderRepository.UserHistory;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.jsonrpc.FairCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Moves an order on from its stored state. A user's request and {@link OrderFollower} take the same
 * steps, so a restart needs no recovery of its own. Safe for many threads.
 */
@Component
public final class OrderRelay {

  /** A simulation runs on the newest blocks, which soon hold whatever made the last xT fail. */
  static final Duration PAUSE = Duration.ofSeconds(3);

  /** A stuck xT holds its key for this long. The order then gets a new xT. */
  private static final Duration XT_LIFETIME = Duration.ofMinutes(1);

  private static final Duration LONGEST_RELAY = Duration.ofHours(1);
  private static final Busy WILL_TRY_AGAIN =
      new Busy("The order's xT did not commit, and the relayer will try again. Ask again");
  private static final Busy NOT_COVERED = new Busy("The user's credit does not cover the order");
  private static final Logger log = LoggerFactory.getLogger(OrderRelay.class);

  private record Attempt(String caller, SigningKey key, boolean isCovered, boolean followsAborts) {}

  private final FairCalls turns =
      new FairCalls("relay", ApiLimits.ORDERS_AT_A_TIME, 6, Duration.ofSeconds(1));

  /** All callers whose orders keep failing share one slow place. */
  private final FairCalls slowTurns = FairCalls.paced("relay-slowly", 1, Duration.ZERO);

  private final FailingCallers failing;
  private final Map<Object, CompletableFuture<Void>> running = new ConcurrentHashMap<>();
  private final OrderTerms terms;
  private final OrderXts xts;
  private final KeyPool keys;
  private final OrderRepository orders;
  private final SuperblockClient network;
  private final JsonMapper json;
  private final InstantSource clock;
  private final MeterRegistry meters;

  OrderRelay(
      RelayerProperties settings,
      KeyPool keys,
      OrderRepository orders,
      SuperblockClient network,
      JsonMapper json,
      InstantSource clock,
      MeterRegistry meters) {
    this.terms = new OrderTerms(settings);
    this.xts = new OrderXts(settings, clock);
    this.keys = keys;
    this.orders = orders;
    this.network = network;
    this.json = json;
    this.clock = clock;
    this.failing = new FailingCallers(clock);
    this.meters = meters;
  }

  /**
   * Relays an order, or finds its xT. Callers take turns, so one caller's slow orders do not stand
   * before another's. A user with credit has turns of its own, because many may share an address.
   */
  public Mono<RelayResult> relay(String caller, SignedOrder signed) {
    Callable<RelayResult> step = () -> alone(signed.id(), () -> advance(caller, signed));
    var answer =
        creditOf(caller, signed)
            .map(credit -> nameInLine(caller, signed, credit))
            .flatMap(name -> (failing.contains(name) ? slowTurns : turns).run(name, step));
    return answer.timeout(
        ApiLimits.RELAYER_TIMEOUT, Mono.just(new Busy("The relayer has no answer yet. Ask again")));
  }

  private static String nameInLine(String caller, SignedOrder signed, UserCredit credit) {
    return credit.gas() > 0 ? signed.user().toString() : caller;
  }

  /** Learns the fate of a stored xT, and submits it if the queue does not know it. */
  void follow(OrderRow row) {
    if (!running.containsKey(row.id())) {
      var _ = alone(row.id(), () -> stored(row.id()).map(this::check).orElse(WILL_TRY_AGAIN));
    }
  }

  /** Tries a waiting order again, unless a user's request has dealt with it meanwhile. */
  Mono<RelayResult> retry(OrderRow row) {
    return turns.run(
        RelayerApplication.NAME,
        () ->
            alone(
                row.id(),
                () ->
                    stored(row.id())
                        .filter(now -> now.status() == Status.WAITING)
                        .map(this::afterWaiting)
                        .orElse(WILL_TRY_AGAIN)));
  }

  /** Runs a step when no other thread works on this order or user. */
  private <T> T alone(Object id, Supplier<T> step) {
    var done = new CompletableFuture<Void>();
    for (var other = running.putIfAbsent(id, done); other != null; ) {
      other.join();
      other = running.putIfAbsent(id, done);
    }
    try {
      return step.get();
    } finally {
      running.remove(id);
      done.complete(null);
    }
  }

  private RelayResult advance(String caller, SignedOrder signed) {
    return stored(signed.id())
        .map(row ->
            switch (row.status()) {
              case RELAYING, COMMITTED -> check(row);
              case WAITING -> afterWaiting(row);
              case REFUSED -> attempt(caller, signed);
            })
        .orElseGet(() -> attempt(caller, signed));
  }

  private RelayResult check(OrderRow row) {
    if (row.status() != Status.RELAYING) {
      return row.status() == Status.COMMITTED ? new Relayed(row.xt(), false) : WILL_TRY_AGAIN;
    }
    var report = reportOf(row.xt());
    if (report.isEmpty()) {
      return submit(
          row.id(), row.sender(), row.xt(), json.readValue(row.signedXt(), XtSubmission.class));
    }
    var status = report.get().status();
    return switch (status) {
      case QUEUED, WITHDRAWING, STARTED -> new Relayed(row.xt(), false);
      case COMMITTED, INCLUDED, SETTLED, PUBLISHED, FINALIZED, BROKEN -> {
        var gas = gasUsedBy(report.get());
        if (isTrue(orders.end(row.id(), row.xt(), Status.COMMITTED, 0, gas, clock.instant()))) {
          countXt("committed");
        }
        yield new Relayed(row.xt(), false);
      }
      case ABORTED, EXPIRED, WITHDRAWN, REPLACED -> {
        countXt(status.name().toLowerCase(Locale.ROOT));
        yield failed(row.id(), row.sender(), row.xt(), status == StatusName.ABORTED);
      }
    };
  }

  private static long gasUsedBy(XtReport xt) {
    return Stream.ofNullable(xt.results())
        .flatMap(List::stream)
        .flatMap(leg -> leg.transactions().stream())
        .mapToLong(transaction -> Math.min(transaction.gasUsed(), LegBudget.GAS_USED))
        .sum();
  }

  /** Returns nothing if the queue does not know the xT. */
  private Optional<XtReport> reportOf(XtId xt) {
    try {
      return Optional.of(network.xts().get(xt));
    } catch (ApiException.Refused e) {
      if (e.is("not-found")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private RelayResult failed(Hash32 id, Address sender, XtId xt, boolean aborted) {
    keys.useLast(sender);
    orders.end(id, xt, Status.WAITING, aborted ? 1 : 0, 0, clock.instant()).block();
    return WILL_TRY_AGAIN;
  }

  /**
   * Tries a waiting order again once its pause is over, or gives it up. A new simulation decides
   * whether the fault was the order's.
   */
  private RelayResult afterWaiting(OrderRow row) {
    var now = clock.instant();
    if (now.isBefore(row.changedAt().plus(PAUSE))) {
      return WILL_TRY_AGAIN;
    }
    orders.afterWaiting(row.id(), Status.WAITING, now).block();
    var result =
        now.isAfter(row.receivedAt().plus(LONGEST_RELAY))
            ? new Refused(Refusal.REFUSED_BY_NETWORK, "The order did not commit within an hour")
            : attempt(row.caller(), json.readValue(row.request(), SignedOrder.class));
    if (result instanceof Refused || result instanceof WouldFail) {
      orders.afterWaiting(row.id(), Status.REFUSED, now).block();
    }
    return result;
  }

  private RelayResult attempt(String caller, SignedOrder signed) {
    var refusal = terms.refusalOf(signed, clock.instant());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    var credit = requireNonNull(creditOf(caller, signed).block());
    var result = credit.mayCoverNext() ? attempt(caller, signed, credit, true) : NOT_COVERED;
    return result.equals(NOT_COVERED) ? attempt(caller, signed, credit, false) : result;
  }

  private RelayResult attempt(
      String caller, SignedOrder signed, UserCredit credit, boolean isCovered) {
    var history = historyOf(caller, signed);
    var refusal = refusalOfUser(isCovered, history);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    var key = keys.take(isCovered);
    if (key.isEmpty()) {
      return new Busy("All of the relayer's keys are in use. Try again in a moment");
    }
    try {
      var followsAborts = history.aborts() > 0 || history.callerAborts() > 0;
      var result = prepare(new Attempt(caller, key.get(), isCovered, followsAborts), signed);
      if (result instanceof WouldFail || result instanceof Refused) {
        failing.failed(nameInLine(caller, signed, credit));
      } else if (result instanceof Relayed) {
        failing.passed(nameInLine(caller, signed, credit));
      }
      return result;
    } finally {
      keys.giveBack(key.get());
    }
  }

  private Mono<UserCredit> creditOf(String caller, SignedOrder signed) {
    return orders.creditOf(caller, signed.user()).defaultIfEmpty(UserCredit.NONE);
  }

  private UserHistory historyOf(String caller, SignedOrder signed) {
    var since = clock.instant().minus(OrderTerms.MEMORY);
    return requireNonNull(
        orders
            .historyOf(caller, signed.user(), signed.chainId(), nonceOf(signed), signed.id(), since)
            .block());
  }

  private Optional<Refused> refusalOfUser(boolean isCovered, UserHistory history) {
    return history.sameNonce() > 0
        ? Optional.of(new Refused(Refusal.NONCE_TAKEN, "Another order of yours has this nonce"))
        : terms.refusalOfUser(isCovered, history.open(), history.aborts(), history.callerAborts());
  }

  private RelayResult prepare(Attempt attempt, SignedOrder signed) {
    var latest = clock.instant().plus(XT_LIFETIME).truncatedTo(ChronoUnit.SECONDS);
    var deadline = signed.deadline().isBefore(latest) ? signed.deadline() : latest;
    var calls = xts.calls(signed, attempt.key().address(), deadline);
    XtRequest xt;
    try {
      xt = xts.sign(signed, calls, network.xts().prepare(calls));
    } catch (ApiException.Refused e) {
      return e.is("single-chain")
          ? new Refused(Refusal.SINGLE_CHAIN, "The order's app calls no other rollup")
          : new Refused(Refusal.REFUSED_BY_NETWORK, NetworkFailures.ofRequest(e).detail());
    } catch (XtException.WouldFail e) {
      return explain(attempt, signed, e.reason());
    } catch (XtException.NotSigned e) {
      return refusalOf(e);
    }
    for (var chain : xt.chains()) {
      if (!terms.serves(chain)) {
        return terms.notServed(chain);
      }
    }
    return send(attempt, signed, xt);
  }

  private static Refused refusalOf(XtException.NotSigned refusal) {
    if (refusal.objection() == XtException.NotSigned.Objection.FEE_TOO_HIGH) {
      return new Refused(
          Refusal.TOO_MUCH_GAS, "The order is too dear for the relayer: " + refusal.getMessage());
    }
    log.warn("the relayer does not sign what the network has prepared: {}", refusal.getMessage());
    return new Refused(Refusal.REFUSED_BY_NETWORK, "The network prepared a wrong xT");
  }

  private RelayResult explain(Attempt attempt, SignedOrder signed, XtReason reason) {
    var chain = reason.chains().stream().findFirst().orElse(signed.chainId());
    if (reason.cause() == VoteRefusal.Cause.INVALID_TRANSACTION) {
      if (!terms.serves(chain)) {
        return terms.notServed(chain);
      }
      keys.useLast(attempt.key().address());
      return new Busy("The relayer cannot pay for the order on rollup " + chain + " now");
    }
    // Anybody may have sent the approval already, and the order may work without it.
    var approvalFailed =
        signed.approval() != null
            && chain.equals(signed.chainId())
            && reason.transaction() != null
            && reason.transaction().index() == 0;
    if (approvalFailed) {
      return prepare(attempt, signed.withoutApproval());
    }
    return new WouldFail(reason);
  }

  private RelayResult send(Attempt attempt, SignedOrder signed, XtRequest xt) {
    var sender = attempt.key().address();
    var body = XtSubmission.of(xt);
    Failpoints.reach("relayer.xt-signed");
    if (attempt.followsAborts()) {
      // The prepared calls ran without fees, and a hostile app can tell that from the real xT.
      var reason = revertOf(body);
      if (reason.isPresent()) {
        return new WouldFail(reason.get());
      }
    }
    // Other orders of the user may have been stored during the simulation.
    var obstacle = alone(signed.user(), () -> store(attempt, signed, xt, body));
    if (obstacle.isPresent()) {
      return obstacle.get();
    }
    Failpoints.reach("relayer.xt-stored");
    return submit(signed.id(), sender, xt.id(), body);
  }

  /** Simulates a signed xT, and returns the reason if one of its transactions reverts. */
  private Optional<XtReason> revertOf(XtSubmission xt) {
    try {
      return Optional.ofNullable(network.xts().simulate(xt).reason())
          .filter(reason -> reason.cause() == VoteRefusal.Cause.EXECUTION_FAILED);
    } catch (ApiException.Refused e) {
      // The submission deals with a refusal of the xT itself.
      var _ = NetworkFailures.ofRequest(e);
      return Optional.empty();
    }
  }

  /** Returns why the xT was not stored. */
  private Optional<RelayResult> store(
      Attempt attempt, SignedOrder signed, XtRequest xt, XtSubmission body) {
    var caller = attempt.caller();
    var refusal = refusalOfUser(attempt.isCovered(), historyOf(caller, signed));
    if (refusal.isPresent()) {
      return Optional.of(refusal.get());
    }
    var gasLimits = LegBudget.gasLimitOf(xt);
    if (attempt.isCovered()
        && !requireNonNull(creditOf(caller, signed).block()).covers(gasLimits)) {
      return Optional.of(NOT_COVERED);
    }
    var stored =
        orders
            .start(
                signed.id(),
                caller,
                signed.chainId(),
                signed.user(),
                nonceOf(signed),
                json.writeValueAsString(signed),
                attempt.key().address(),
                xt.id(),
                json.writeValueAsString(body),
                gasLimits,
                attempt.isCovered() ? gasLimits : 0,
                clock.instant())
            .onErrorReturn(DuplicateKeyException.class, false);
    return isTrue(stored)
        ? Optional.empty()
        : Optional.of(new Busy("Another request was faster. Ask again"));
  }

  private RelayResult submit(Hash32 id, Address sender, XtId xt, XtSubmission body) {
    try {
      network.xts().submit(body);
    } catch (ApiException.Refused e) {
      var problem = NetworkFailures.ofRequest(e);
      log.info("the queue refuses the xT {} of key {}: {}", xt, sender, problem.detail());
      countXt("refused");
      return failed(id, sender, xt, false);
    }
    Failpoints.reach("relayer.xt-submitted");
    return new Relayed(xt, true);
  }

  private Optional<OrderRow> stored(Hash32 id) {
    return orders.findById(id).blockOptional();
  }

  private void countXt(String outcome) {
    meters.counter("superblock.relayer.xts", "outcome", outcome).increment();
  }

  private static BigDecimal nonceOf(SignedOrder signed) {
    return new BigDecimal(signed.permit().nonce());
  }

  private static boolean isTrue(Mono<Boolean> change) {
    return change.blockOptional().orElse(false);
  }
}
