package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.KeyPool.Borrower;
import network.superblock.relayer.RelayResult.Busy;
import network.superblock.relayer.RelayResult.Overloaded;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayResult.Refused;
import network.superblock.relayer.RelayResult.Relayed;
import network.superblock.relayer.RelayResult.Unavailable;
import network.superblock.relayer.RelayResult.WouldFail;
import network.superblock.relayer.postgres.OrderRepository;
import network.superblock.relayer.postgres.OrderRepository.OpenXt;
import network.superblock.relayer.postgres.OrderRepository.OrderRow;
import network.superblock.relayer.postgres.OrderRepository.Status;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Advances an order from its persisted state. User requests and {@link OrderFollower} run the same
 * steps, so a restart needs no separate recovery. Thread-safe.
 */
@Component
public final class OrderRelay {

  /**
   * The minimum delay before retrying an order whose xT failed. It lets the state change that
   * caused the failure reach a block, where the retry's simulation can see it.
   */
  static final Duration RETRY_DELAY = Duration.ofSeconds(3);

  /**
   * How soon a relayer's xT expires, which frees its signing key and lets a stuck order be
   * repriced. Unlike a cancellation, an expiry costs the user no reputation.
   */
  static final Duration XT_LIFETIME = Duration.ofSeconds(20);

  /** How many of its signing keys the relayer tries in a row to create an xT for one order. */
  private static final int KEYS_TO_TRY = 3;

  static final Wei ANY_ETHER = Wei.of(1);

  /** Limits retries after aborts, since an app can pass every simulation yet fail in blocks. */
  static final int MAX_ABORTS = 2;

  static final Duration LONGEST_RELAY = Duration.ofHours(1);
  private static final Busy WILL_TRY_AGAIN =
      new Busy("The order's xT did not commit, and the relayer will try again. Ask again");
  private static final Overloaded NO_KEY =
      new Overloaded("The relayer has no key free for you. Post the order again after a pause");
  private static final Refused NONCE_TAKEN =
      new Refused(Refusal.NONCE_TAKEN, "Another order of yours has this nonce");
  private static final Logger log = LoggerFactory.getLogger(OrderRelay.class);

  private record RelayAttempt(
      Hash32 id, String caller, boolean namesUser, SigningKey key, Status ifNotTaken) {}

  private final Map<Hash32, CompletableFuture<RelayResult>> running = new ConcurrentHashMap<>();
  private final OrderTerms terms;
  private final OrderXts xts;
  private final KeyPool keys;
  private final KeyFunds funds;
  private final OrderRepository orders;
  private final SuperblockClient network;
  private final JsonMapper json;
  private final InstantSource clock;
  private final MeterRegistry meters;

  OrderRelay(
      RelayerProperties settings,
      KeyPool keys,
      KeyFunds funds,
      OrderRepository orders,
      SuperblockClient network,
      JsonMapper json,
      InstantSource clock,
      MeterRegistry meters) {
    this.terms = new OrderTerms(settings);
    this.xts = new OrderXts(settings, clock);
    this.keys = keys;
    this.funds = funds;
    this.orders = orders;
    this.network = network;
    this.json = json;
    this.clock = clock;

    this.meters = meters;
  }

  /**
   * Submits an xT for a user's order, or returns its existing xT. Rejects the order at once if no
   * relayer signing key is free. Fairness among callers is left to the xT queue.
   */
  public Mono<RelayResult> relay(String caller, SignedOrder signed) {
    var id = signed.id();
    return singleFlight(id, () -> advance(id, caller, signed))
        .timeout(
            ApiLimits.RELAYER_TIMEOUT,
            Mono.just(new Busy("The relayer has no response yet. Ask again")));
  }

  /**
   * Fetches the statuses of all open orders' xTs, and frees the relayer keys of committed ones.
   * Returns the orders whose xTs have failed or are unknown to the queue. Blocks.
   */
  List<Hash32> recordCommits() {
    var open =
        keys.refresh(() -> orders.openXts().toStream().toList()).stream()
            .filter(it -> !it.sponsored())
            .toList();
    var statuses = statusesOf(open.stream().map(OpenXt::xt).toList());
    var committed = new ArrayList<XtId>();
    var toFollow = new ArrayList<Hash32>();
    for (var each : open) {
      var status = statuses.get(each.xt());
      if (status != null && status.wasCommitted()) {
        committed.add(each.xt());
      } else if ((status == null || status.hasEnded()) && !running.containsKey(each.id())) {
        toFollow.add(each.id());
      }
    }
    end(committed, Status.COMMITTED, 0, "committed");
    return toFollow;
  }

  /** Checks the status of an order's xT, and submits the xT if the queue does not know it. */
  Mono<RelayResult> follow(Hash32 id) {
    return singleFlight(id, () -> stored(id).map(this::check).orElse(WILL_TRY_AGAIN));
  }

  /** Retries an order whose xT failed, unless the user's resubmission has already done so. */
  Mono<RelayResult> retry(Hash32 id) {
    return singleFlight(
        id,
        () ->
            stored(id)
                .filter(row -> row.status() == Status.WAITING)
                .map(this::afterWaiting)
                .orElse(WILL_TRY_AGAIN));
  }

  /** Processes an order on a virtual thread. Concurrent calls for one order share the result. */
  private Mono<RelayResult> singleFlight(Hash32 id, Supplier<RelayResult> step) {
    return Mono.fromFuture(() -> {
      var response = new CompletableFuture<RelayResult>();
      var other = running.putIfAbsent(id, response);
      if (other != null) {
        return other.thenApply(
            it -> it instanceof Relayed(var xt, _) ? new Relayed(xt, false) : it);
      }
      return response
          .completeAsync(
              () -> {
                try {
                  return step.get();
                } finally {
                  running.remove(id);
                }
              },
              Thread::startVirtualThread)
          .copy();
    });
  }

  private RelayResult advance(Hash32 id, String caller, SignedOrder signed) {
    var sameNonce = withNonceOf(id, signed);
    return sameNonce.stream()
        .filter(row -> row.id().equals(id) && row.status() != Status.REFUSED)
        .findFirst()
        .map(row -> row.status() == Status.WAITING ? afterWaiting(row) : check(row))
        .orElseGet(() -> attempt(id, caller, signed, sameNonce, Status.REFUSED));
  }

  private RelayResult check(OrderRow row) {
    if (row.status() != Status.RELAYING) {
      return row.status() == Status.COMMITTED ? new Relayed(row.xt(), false) : WILL_TRY_AGAIN;
    }
    var xt = List.of(row.xt());
    var status = statusesOf(xt).get(row.xt());
    if (status == null) {
      var body = json.readValue(row.signedXt(), XtSubmission.class);
      return submit(
          row.caller(), row.namesUser() ? row.account() : null, row.xt(), body, Status.WAITING);
    }
    if (status.hasEnded() && !status.wasCommitted()) {
      end(
          xt,
          Status.WAITING,
          status == StatusName.ABORTED ? 1 : 0,
          status.name().toLowerCase(Locale.ROOT));
      return WILL_TRY_AGAIN;
    }
    return new Relayed(row.xt(), false);
  }

  /** Fetches the statuses of xTs, omitting those unknown to the queue. */
  private Map<XtId, StatusName> statusesOf(List<XtId> ids) {
    var statuses = new HashMap<XtId, StatusName>();
    for (var some : ids.stream().gather(Gatherers.windowFixed(ApiLimits.STATUSES)).toList()) {
      network.xts().statuses(some).forEach(it -> statuses.put(it.xtId(), it.status()));
    }
    return statuses;
  }

  private void end(List<XtId> ids, Status status, int aborts, String outcome) {
    var ended = new JsonRows(ids).ifAny(all -> orders.end(all, status, aborts, clock.instant()));
    for (var xt : ended.toStream().toList()) {
      keys.useLast(xt.sender());
      meters.counter("superblock.relayer.xts", "outcome", outcome).increment();
    }
  }

  /**
   * Retries an order whose xT failed, once its backoff has passed, or abandons it. A new simulation
   * determines whether the order itself was at fault.
   */
  private RelayResult afterWaiting(OrderRow row) {
    var now = clock.instant();
    if (!isDue(row, now)) {
      return WILL_TRY_AGAIN;
    }
    orders.afterWaiting(row.id(), Status.WAITING, now).block();
    var signed = json.readValue(row.request(), SignedOrder.class);
    var result =
        now.isAfter(row.receivedAt().plus(LONGEST_RELAY))
            ? new Refused(Refusal.REFUSED_BY_NETWORK, "The order did not commit within an hour")
            : attempt(
                row.id(), row.caller(), signed, withNonceOf(row.id(), signed), Status.WAITING);
    if (result instanceof Refused(var refusal, var detail)
        && (refusal == Refusal.FEE_TOO_LOW || refusal == Refusal.TOO_MUCH_GAS)) {
      return new Busy("The order waits for cheaper gas. " + detail);
    }
    if (result instanceof Refused || result instanceof WouldFail) {
      orders.afterWaiting(row.id(), Status.REFUSED, now).block();
    }
    // This is a retry of an accepted order, so during an outage tell the user that it still waits.
    if (result instanceof Unavailable(var detail)) {
      return new Busy("The order waits. " + detail);
    }
    return result instanceof Overloaded ? WILL_TRY_AGAIN : result;
  }

  /** Returns whether an order's retry backoff has passed: a tenth of its age, at least 3 s. */
  static boolean isDue(OrderRow row, Instant now) {
    var tenth = Duration.between(row.receivedAt(), row.changedAt()).dividedBy(10);
    return !now.isBefore(row.changedAt().plus(Collections.max(List.of(RETRY_DELAY, tenth))));
  }

  private RelayResult attempt(
      Hash32 id, String caller, SignedOrder signed, List<OrderRow> sameNonce, Status ifNotTaken) {
    var refusal = terms.refusalOf(signed, clock.instant());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (hasNonceConflict(id, sameNonce)) {
      return NONCE_TAKEN;
    }
    for (var row : sameNonce) {
      if (row.id().equals(id) && row.aborts() >= MAX_ABORTS) {
        return lastAbortOf(row);
      }
    }
    // Once an xT with this order's nonce has aborted, further xTs no longer affect the user's
    // reputation. Otherwise anyone could ruin it by resubmitting the order with an altered but
    // still valid signature.
    var namesUser = sameNonce.stream().allMatch(row -> row.aborts() == 0);
    var needs = new TreeMap<>(Map.of(signed.chainId(), ANY_ETHER));
    if (signed.order().receiveAtLeast().signum() > 0
        && terms.serves(signed.order().receiveChainId())) {
      needs.put(signed.order().receiveChainId(), ANY_ETHER);
    }
    for (var i = 0; i < KEYS_TO_TRY; i++) {
      var key = keys.take(new Borrower.Order(caller), needs);
      if (key.isEmpty()) {
        break;
      }
      try {
        var result =
            prepare(new RelayAttempt(id, caller, namesUser, key.get(), ifNotTaken), signed);
        if (!(result instanceof WouldFail(var reason))
            || reason.cause() != VoteRefusal.Cause.INVALID_TRANSACTION) {
          return result;
        }
        var chain = reason.chains().stream().findFirst().orElse(signed.chainId());
        if (!terms.serves(chain)) {
          return terms.notServed(chain);
        }
        needs.put(chain, skipKey(key.get().address(), chain));
      } finally {
        keys.giveBack(key.get());
      }
    }
    return funds.refusalOf(needs).orElse(NO_KEY);
  }

  private Wei skipKey(Address key, ChainId chain) {
    keys.useLast(key);
    funds.read(chain);
    return funds.balanceOf(chain, key).orElse(Wei.ZERO).plus(ANY_ETHER);
  }

  private RelayResult lastAbortOf(OrderRow row) {
    try {
      var reason = network.xts().get(row.xt()).reason();
      if (reason != null) {
        return new WouldFail(reason);
      }
    } catch (ApiException.Refused e) {
      // The queue may have deleted the aborted xT by now, so fall back to a generic error.
      var _ = NetworkFailures.ofRequest(e);
    }
    return new Refused(Refusal.REFUSED_BY_NETWORK, "The order keeps aborting. Sign a new one");
  }

  private List<OrderRow> withNonceOf(Hash32 id, SignedOrder signed) {
    return orders
        .withNonce(signed.chainId(), signed.user(), nonceOf(signed), id)
        .toStream()
        .toList();
  }

  private static boolean hasNonceConflict(Hash32 id, List<OrderRow> sameNonce) {
    return sameNonce.stream()
        .anyMatch(row -> !row.id().equals(id) && row.status() != Status.REFUSED);
  }

  private RelayResult prepare(RelayAttempt attempt, SignedOrder signed) {
    var latest = clock.instant().plus(XT_LIFETIME).truncatedTo(ChronoUnit.SECONDS);
    var deadline = signed.deadline().isBefore(latest) ? signed.deadline() : latest;
    var calls = xts.calls(signed, attempt.key().address(), deadline);
    PreparedXt prepared;
    XtRequest xt;
    try {
      prepared = network.xts().prepareFor(attempt.caller(), /* checkFunds= */ true, calls);
      if (signed.approval() != null && prepared.wouldCommit()) {
        calls = OrderXts.withHigherTip(calls, prepared);
        prepared = network.xts().prepareFor(attempt.caller(), /* checkFunds= */ true, calls);
      }
      xt = xts.sign(calls, prepared);
    } catch (ApiException.Refused e) {
      return NetworkFailures.ofPreparation(e);
    } catch (XtException.WouldFail e) {
      return new WouldFail(e.reason());
    } catch (XtException.NotSigned e) {
      return refusalOf(e);
    }
    var cost = OrderCost.of(requireNonNull(prepared.legs()));
    var refusal = terms.refusalOf(signed, cost);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return keys.confirm(attempt.key().address(), cost.maxByChain())
        ? send(attempt, signed, xt)
        : NO_KEY;
  }

  private static Refused refusalOf(XtException.NotSigned refusal) {
    if (refusal.objection() == XtException.NotSigned.Objection.FEE_TOO_HIGH) {
      return new Refused(
          Refusal.TOO_MUCH_GAS,
          "The order is too expensive for the relayer: " + refusal.getMessage());
    }
    log.warn("the relayer does not sign what the network has prepared: {}", refusal.getMessage());
    return new Refused(Refusal.REFUSED_BY_NETWORK, "The network prepared a wrong xT");
  }

  private RelayResult send(RelayAttempt attempt, SignedOrder signed, XtRequest xt) {
    var sender = attempt.key().address();
    var body = XtSubmission.of(xt);
    Failpoints.reach("relayer.xt-signed");
    var stored =
        orders
            .start(
                attempt.id(),
                attempt.caller(),
                signed.chainId(),
                signed.user(),
                nonceOf(signed),
                json.writeValueAsString(signed),
                sender,
                xt.id(),
                json.writeValueAsString(body),
                attempt.namesUser(),
                clock.instant())
            .onErrorReturn(DuplicateKeyException.class, false);
    if (!stored.blockOptional().orElse(false)) {
      return hasNonceConflict(attempt.id(), withNonceOf(attempt.id(), signed))
          ? NONCE_TAKEN
          : new Busy("Another request was faster. Ask again");
    }
    keys.keep(sender, new Borrower.Order(attempt.caller()), xt.chains());
    Failpoints.reach("relayer.xt-stored");
    // It is safe to tell the queue whose reputation the xT affects, because the simulation has
    // verified the user's signature.
    var user = attempt.namesUser() ? signed.user() : null;
    return submit(attempt.caller(), user, xt.id(), body, attempt.ifNotTaken());
  }

  private RelayResult submit(
      String caller, @Nullable Address user, XtId xt, XtSubmission body, Status ifNotTaken) {
    try {
      network.xts().submitFor(caller, user, body);
    } catch (ApiException.Refused e) {
      if (e.is("overloaded")) {
        end(List.of(xt), ifNotTaken, 0, "refused");
        return ifNotTaken == Status.WAITING ? WILL_TRY_AGAIN : new Overloaded(e.problem().detail());
      }
      var problem = NetworkFailures.ofRequest(e);
      log.info("the queue refuses the xT {}: {}", xt, problem.detail());
      end(List.of(xt), Status.WAITING, 0, "refused");
      return WILL_TRY_AGAIN;
    }
    Failpoints.reach("relayer.xt-submitted");
    return new Relayed(xt, true);
  }

  private Optional<OrderRow> stored(Hash32 id) {
    return orders.findById(id).blockOptional();
  }

  private static BigDecimal nonceOf(SignedOrder signed) {
    return new BigDecimal(signed.permit().nonce());
  }
}
