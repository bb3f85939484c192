package network.superblock.relayer;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import network.superblock.api.ApiLimits;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.relayer.KeyPool.Borrower;
import network.superblock.relayer.RelayResult.Busy;
import network.superblock.relayer.RelayResult.Overloaded;
import network.superblock.relayer.RelayResult.Refusal;
import network.superblock.relayer.RelayResult.Refused;
import network.superblock.relayer.RelayResult.Relayed;
import network.superblock.relayer.RelayResult.Unavailable;
import network.superblock.relayer.RelayResult.WouldFail;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.domain.RelayEvent;
import network.superblock.relayer.domain.RelayLifecycle;
import network.superblock.relayer.domain.RelayLifecycle.Effect;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayRow;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/** Prepares and signs the xTs of orders, and responds to their users. Thread-safe. */
@Component
public final class OrderRelay {

  /** How many of its signing keys the relayer tries in a row to create an xT for one order. */
  private static final int KEYS_TO_TRY = 3;

  private static final Busy WILL_TRY_AGAIN =
      new Busy(
          "The order has not committed yet, and the relayer will keep trying. Retry the request");
  static final Overloaded NO_KEY =
      new Overloaded("The relayer has no signing key available for this order. Back off and retry");

  /** The response if a simulation has shown that the keys which were free do not suit the order. */
  private static final Overloaded NO_SUITABLE_KEY =
      new Overloaded("The relayer has no signing key for this order's rollups. Back off and retry");

  private static final Refused NONCE_TAKEN =
      new Refused(Refusal.NONCE_TAKEN, "Another order of yours has this nonce");
  private static final Logger log = LoggerFactory.getLogger(OrderRelay.class);

  private static final Busy NO_RESPONSE =
      new Busy("The relayer has no response yet. Retry the request");

  /** An order's signed xT, which is not stored yet. */
  private record Ready(Relay.Xt xt, Outbox.SignedXt body, OrderCost cost, boolean isSimulated) {}

  private final OrderTerms terms;
  private final Deployments deployments;
  private final OrderXts xts;
  private final UnsimulatedOrders unsimulated;
  private final KeyPool keys;
  private final KeyFunds funds;
  private final Outbox outbox;
  private final RelayRepository table;
  private final SuperblockClient network;
  private final JsonMapper json;
  private final InstantSource clock;

  OrderRelay(
      RelayerProperties settings,
      Deployments deployments,
      KeyPool keys,
      KeyFunds funds,
      Outbox outbox,
      RelayRepository table,
      RollupNodes nodes,
      SuperblockClient network,
      JsonMapper json,
      InstantSource clock) {
    this.terms = new OrderTerms(settings);
    this.deployments = deployments;
    this.xts = new OrderXts(settings, clock);
    this.unsimulated = new UnsimulatedOrders(nodes, clock);
    this.keys = keys;
    this.funds = funds;
    this.outbox = outbox;
    this.table = table;
    this.network = network;
    this.json = json;
    this.clock = clock;
  }

  /**
   * Submits an xT for a user's order, or returns its existing xT. Rejects the order at once if no
   * relayer signing key is free. Fairness among callers is left to the xT queue.
   */
  public Mono<RelayResult> relay(String caller, SignedOrder signed) {
    var request =
        new Relay.Request(
            signed.id(),
            Relay.Kind.ORDER,
            signed.chainId(),
            signed.user(),
            signed.permit().nonce());
    Supplier<RelayResult> work = () -> locked(request, () -> receive(request, caller, signed));
    return Mono.fromFuture(
            () -> CompletableFuture.supplyAsync(work, Thread::startVirtualThread), true)
        .timeout(ApiLimits.RELAYER_TIMEOUT, Mono.just(NO_RESPONSE));
  }

  /** Submits one xT for an on-chain order, unless it has one that may commit or has. Blocks. */
  RelayResult fill(Hash32 id, AuthorizedOrder.Opened opened) {
    var nonce = new BigInteger(1, id.toArray());
    var request = new Relay.Request(id, Relay.Kind.ORDER, opened.chainId(), opened.user(), nonce);
    // An on-chain order has no HTTP caller, so the quotas of keys and simulations apply to its
    // user.
    var caller = opened.user().toString();
    return locked(
        request,
        () -> {
          var sameNonce = withNonceOf(request);
          var known = sameNonce.stream().filter(it -> it.id().equals(id)).findFirst();
          if (known.isPresent() && !(known.get().state() instanceof Relay.Ended)) {
            return WILL_TRY_AGAIN;
          }
          var relay = RelayLifecycle.receiveFill(request, caller, known, clock.instant());
          return attempt(relay, opened, sameNonce, false);
        });
  }

  private RelayResult locked(Relay.Request request, Supplier<RelayResult> work) {
    var lock = outbox.lockOf(request);
    if (!acquire(lock)) {
      return NO_RESPONSE;
    }
    try {
      return work.get();
    } catch (ApiException.Refused e) {
      return NetworkFailures.ofClosedQueue(e);
    } finally {
      lock.unlock();
    }
  }

  private static boolean acquire(ReentrantLock lock) {
    try {
      return lock.tryLock(ApiLimits.RELAYER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private RelayResult receive(Relay.Request request, String caller, SignedOrder signed) {
    var sameNonce = withNonceOf(request);
    var known = sameNonce.stream().filter(it -> it.id().equals(request.id())).findFirst();
    if (known.isEmpty() || known.get().state() instanceof Relay.Ended) {
      var contracts = deployments.versionOf(signed.spender());
      if (contracts.isEmpty()) {
        return Deployments.UNKNOWN_SPENDER;
      }
      var received = RelayLifecycle.receive(request, caller, known, clock.instant());
      var order = new AuthorizedOrder.Signed(signed, contracts.get());
      var result = attempt(received, order, sameNonce, true);
      // If an xT without a simulation has failed, the user gets the result of a simulation.
      return outbox
          .open(request.id())
          .filter(it -> result instanceof Relayed && it.state() instanceof Relay.Waiting)
          .map(this::retry)
          .orElse(result);
    }
    // A user posts an order again when its xT has failed, which the last poll may not have seen.
    var relay = known.get();
    if (relay.state() instanceof Relay.Relaying) {
      relay = apply(relay, outbox.poll(List.of(relay)).apply(relay)).relay();
    }
    return advance(relay, new RelayEvent.Polled());
  }

  /** Applies an event to a stored order, and retries the order if that is due. Blocks. */
  RelayResult advance(Relay before, RelayEvent event) {
    var step = apply(before, event);
    var relay = step.relay();
    if (step.effect() == Effect.SIGN) {
      return retry(relay);
    }
    if (relay.state() instanceof Relay.Ended) {
      return relay.aborts() >= RelayLifecycle.MAX_ABORTS
          ? lastAbortOf(relay)
          : new Refused(Refusal.REFUSED_BY_NETWORK, "The order did not commit within an hour");
    }
    return relay.xt().<RelayResult>map(xt -> new Relayed(xt.id(), false)).orElse(WILL_TRY_AGAIN);
  }

  private RelayLifecycle.Step apply(Relay before, RelayEvent event) {
    var step = outbox.advance(before, event);
    if (before.state() instanceof Relay.Relaying && step.relay().state() instanceof Relay.Waiting) {
      unsimulated.failed(before.caller());
    }
    return step;
  }

  /** Gives an accepted order its next xT. Its simulation shows whether the order is at fault. */
  private RelayResult retry(Relay relay) {
    var stored = table.details(relay.id()).blockOptional().orElseThrow();
    var version = deployments.versionOfStored(stored.spender());
    // Rows of formats 1 and 1.1 have no spender in their JSON.
    var request = json.readTree(stored.request().toArray()).asObject();
    request.put("spender", version.orders().toString());
    var order = new AuthorizedOrder.Signed(json.treeToValue(request, SignedOrder.class), version);
    var result = attempt(relay, order, withNonceOf(relay.request()), false);
    return switch (result) {
      case Refused(var refusal, var detail)
          when refusal == Refusal.FEE_TOO_LOW || refusal == Refusal.TOO_MUCH_GAS ->
          new Busy("The order waits for cheaper gas. " + detail);
      case Refused _, WouldFail _ -> {
        var _ = outbox.advance(relay, new RelayEvent.Failed());
        yield result;
      }
      case Unavailable(var detail) -> new Busy("The order waits. " + detail);
      case Overloaded _ -> WILL_TRY_AGAIN;
      case Relayed _, Busy _, RelayResult.Quoted _ -> result;
    };
  }

  private RelayResult attempt(
      Relay relay, AuthorizedOrder authorized, List<Relay> sameNonce, boolean isNew) {
    var refusal =
        terms.refusalOf(authorized, clock.instant()).or(() -> deployments.refusalOf(authorized));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (sameNonce.stream()
        .anyMatch(it -> !it.id().equals(relay.id()) && !(it.state() instanceof Relay.Ended))) {
      return NONCE_TAKEN;
    }
    if (relay.aborts() >= RelayLifecycle.MAX_ABORTS) {
      return lastAbortOf(relay);
    }
    // Once an xT with this order's nonce has aborted, further xTs no longer affect the user's
    // reputation. Otherwise anyone could ruin it by resubmitting the order with an altered but
    // still valid signature.
    // An order that pays from its proceeds needs no balance, so anybody could invent users for it.
    // Its failures count against its caller alone.
    var namesUser =
        !authorized.order().paysFromProceeds()
            && sameNonce.stream().allMatch(it -> it.aborts() == 0);
    var user = namesUser ? authorized.user() : null;
    var needs = new TreeMap<>(Map.of(authorized.chainId(), KeyFunds.ANY_ETHER));
    if (authorized.order().receiveAtLeast().signum() > 0
        && terms.serves(authorized.order().receiveChainId())) {
      needs.put(authorized.order().receiveChainId(), KeyFunds.ANY_ETHER);
    }
    for (var i = 0; i < KEYS_TO_TRY; i++) {
      var key = keys.take(Borrower.of(relay), needs);
      if (key.isEmpty()) {
        return funds.refusalOf(needs).orElse(i == 0 ? NO_KEY : NO_SUITABLE_KEY);
      }
      try {
        var result = send(relay, authorized, key.get().address(), user, isNew);
        if (!(result instanceof WouldFail(var reason))
            || reason.cause() != VoteRefusal.Cause.INVALID_TRANSACTION) {
          return result;
        }
        var chain = reason.chains().stream().findFirst().orElse(authorized.chainId());
        if (!terms.serves(chain)) {
          return terms.notServed(chain);
        }
        needs.put(chain, skipKey(key.get().address(), chain));
      } finally {
        keys.giveBack(key.get());
      }
    }
    return funds.refusalOf(needs).orElse(NO_SUITABLE_KEY);
  }

  private Wei skipKey(Address key, ChainId chain) {
    keys.useLast(key);
    funds.read(chain);
    return funds.balanceOf(chain, key).orElse(Wei.ZERO).plus(KeyFunds.ANY_ETHER);
  }

  private RelayResult lastAbortOf(Relay relay) {
    var xt = table.details(relay.id()).blockOptional().orElseThrow().xt();
    try {
      var reason = network.xts().get(requireNonNull(xt)).reason();
      if (reason != null) {
        return new WouldFail(reason);
      }
    } catch (ApiException.Refused e) {
      // The queue may have deleted the aborted xT by now, so fall back to a generic error.
      var _ = NetworkFailures.ofRequest(e);
    }
    return new Refused(Refusal.REFUSED_BY_NETWORK, "The order keeps aborting. Sign a new one");
  }

  private List<Relay> withNonceOf(Relay.Request request) {
    return table
        .ordersWithNonce(
            request.chain(), request.account(), new BigDecimal(request.nonce()), request.id())
        .map(RelayRow::toRelay)
        .toStream()
        .toList();
  }

  /**
   * Prepares an order with one key, and signs, stores and submits its xT.
   *
   * @param user the account to name to the queue, once the order's signature is verified
   * @param isNew whether the order is not accepted yet, so that an overload refuses it
   */
  private RelayResult send(
      Relay relay, AuthorizedOrder authorized, Address key, @Nullable Address user, boolean isNew) {
    var latest = clock.instant().plus(RelayLifecycle.XT_LIFETIME).truncatedTo(ChronoUnit.SECONDS);
    var deadline = authorized.deadline().isBefore(latest) ? authorized.deadline() : latest;
    var calls = xts.calls(authorized, key, deadline);
    var quote =
        isNew && user != null
            ? unsimulated.quoteOf(relay.caller(), authorized)
            : Optional.<XtQuote>empty();
    Ready ready;
    try {
      // Ask the queue before reading the rollup, so that a refusal for overload is cheap.
      var quoted =
          quote.flatMap(it ->
              fromQuote(relay, authorized, calls.withQuote(it))
                  .filter(xt -> !xt.reusesQuote() || unsimulated.isValid(authorized, it)));
      var prepared = quoted.orElseGet(() -> simulate(relay, authorized, calls));
      var xt = xts.sign(calls, prepared);
      var body =
          new Outbox.SignedXt(XtSubmission.of(xt), user, requireNonNull(prepared.binding()).hash());
      var isSimulated = quoted.filter(PreparedXt::reusesQuote).isEmpty();
      ready = new Ready(new Relay.Xt(xt.id(), key), body, costOf(prepared), isSimulated);
    } catch (ApiException.Refused e) {
      return NetworkFailures.ofPreparation(e);
    } catch (XtException.WouldFail e) {
      return new WouldFail(e.reason());
    } catch (XtException.NotSigned e) {
      return refusalOf(e);
    }
    return submit(relay, authorized, ready, isNew);
  }

  private PreparedXt simulate(Relay relay, AuthorizedOrder authorized, UnsignedXt calls) {
    var prepared = prepare(relay, calls);
    if (!authorized.hasTokenPermit() || !prepared.wouldCommit()) {
      return prepared;
    }
    // If another order executes the token permit first, this one uses less gas than simulated, and
    // its tips could fall below the rollup's minimum. An xT from a quote has higher tips anyway.
    return Optional.ofNullable(prepared.quote())
        .flatMap(quote -> fromQuote(relay, authorized, calls.withQuote(quote)))
        .filter(PreparedXt::reusesQuote)
        .orElseGet(() -> xts.withHigherTip(prepared));
  }

  /**
   * Prepares calls with their quote. Returns empty if the quoted gas would make the relayer refuse
   * the order, which only a simulation may decide, because a quote overstates the cost and may be
   * wrong.
   */
  private Optional<PreparedXt> fromQuote(
      Relay relay, AuthorizedOrder authorized, UnsignedXt calls) {
    return Optional.of(prepare(relay, calls))
        .filter(it -> !it.reusesQuote() || terms.refusalOf(authorized, costOf(it)).isEmpty());
  }

  private PreparedXt prepare(Relay relay, UnsignedXt calls) {
    return network.xts().prepareSignedFor(relay.caller(), /* checkFunds= */ true, calls);
  }

  private static OrderCost costOf(PreparedXt prepared) {
    return OrderCost.of(requireNonNull(prepared.legs()));
  }

  /** Stores and submits an order's xT if its fee covers it. Waits for one that is not simulated. */
  private RelayResult submit(Relay relay, AuthorizedOrder authorized, Ready ready, boolean isNew) {
    var cost = ready.cost();
    var refusal = terms.refusalOf(authorized, cost);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (!keys.confirm(ready.xt().sender(), cost.maxByChain())) {
      return NO_SUITABLE_KEY;
    }
    var event = new RelayEvent.Signed(ready.xt(), cost.maxByChain());
    var started = outbox.start(relay, payloadOf(authorized), event, ready.body());
    var submitted =
        ready.isSimulated()
            ? outbox.submit(started, ready.body())
            : outbox.submitAndWait(started, ready.body());
    var problem = submitted.refusal();
    if (problem.isEmpty()) {
      var _ = apply(started, submitted.outcome());
      return new Relayed(ready.xt().id(), true);
    }
    if (isNew && problem.get().name().equals("overloaded")) {
      var _ = outbox.advance(submitted.relay(), new RelayEvent.Failed());
      return new Overloaded(problem.get().detail());
    }
    return WILL_TRY_AGAIN;
  }

  private Outbox.Payload payloadOf(AuthorizedOrder order) {
    var request =
        switch (order) {
          case AuthorizedOrder.Signed(var it, _) ->
              Bytes.of(json.writeValueAsBytes(it.withQuote(null)));
          case AuthorizedOrder.Opened _ -> Bytes.EMPTY;
        };
    return new Outbox.Payload(request, order.contracts().orders().bytes());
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
}
