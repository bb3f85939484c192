package network.superblock.relayer;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.api.Problem;
import network.superblock.api.xt.SignedCancellation;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.CancellationSignature;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.OpenRelays;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.domain.RelayEvent;
import network.superblock.relayer.domain.RelayLifecycle;
import network.superblock.relayer.domain.RelayLifecycle.Effect;
import network.superblock.relayer.domain.RelayLifecycle.Step;
import network.superblock.relayer.domain.SponsorSpending;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayRepository.Details;
import network.superblock.relayer.postgres.RelayRow;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.JsonRows;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores each change of an order or a sponsored transaction, and only then submits or cancels its
 * xT. It keeps the open relays in memory, without their payloads, so that following them needs no
 * query, and likewise the sponsor's spending. Methods block. Thread-safe, but a relay may be
 * changed only under its {@link #lockOf lock}.
 */
@Component
final class Outbox {

  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

  /** How long after its timestamp a write, possibly of another process, may become visible. */
  private static final Duration WRITE_DELAY = Duration.ofSeconds(30);

  private static final Logger log = LoggerFactory.getLogger(Outbox.class);

  /**
   * A signed xT, with the data that the relayer needs to submit or cancel it.
   *
   * @param user the account whose reputation applies to the xT, if any
   * @param binding the hash that a cancellation signs
   */
  record SignedXt(XtSubmission body, @Nullable Address user, Hash32 binding) {}

  /**
   * The stored data from which the relayer builds a request's next xT.
   *
   * @param request a signed order as JSON, or a raw transaction
   * @param spender the address of an order's contract
   */
  record Payload(Bytes request, Bytes spender) {

    /** Leaves the stored payload as it is. */
    static final Payload NONE = of(Bytes.EMPTY);

    static Payload of(Bytes transaction) {
      return new Payload(transaction, Bytes.EMPTY);
    }
  }

  private record Nonce(Relay.Kind kind, ChainId chain, Address account, BigInteger value) {}

  private final LoadingCache<Nonce, ReentrantLock> locks =
      Caffeine.newBuilder().weakValues().build(_ -> new ReentrantLock());

  /** Writes share this lock, and a reload excludes them, so that it cannot undo one in memory. */
  private final ReadWriteLock reloading = new ReentrantReadWriteLock();

  private volatile OpenRelays open = new OpenRelays();
  private final SponsorSpending spending = new SponsorSpending();

  /** The time up to which {@link #spending} has the stored costs of closed relays. */
  private Instant spendingReadAt = Instant.EPOCH;

  /** False after a write with an unknown result, until the next reload. */
  private volatile boolean isCurrent;

  private volatile boolean hasLoaded;

  private final RelayRepository table;
  private final KeyPool keys;
  private final SuperblockClient network;
  private final SuperblockClient waiting;
  private final JsonMapper json;
  private final InstantSource clock;
  private final MeterRegistry meters;

  Outbox(
      RelayRepository table,
      KeyPool keys,
      SuperblockClient network,
      JsonMapper json,
      InstantSource clock,
      MeterRegistry meters) {
    this.table = table;
    this.keys = keys;
    this.network = network.withTimeout(QUEUE_TIMEOUT);
    this.waiting = network;
    this.json = json;
    this.clock = clock;
    this.meters = meters;
  }

  /** Returns the lock of a request's nonce, so that a request and its replacement cannot race. */
  ReentrantLock lockOf(Relay.Request request) {
    return locks.get(
        new Nonce(request.kind(), request.chain(), request.account(), request.nonce()));
  }

  /** Reads the open relays and new spending from Postgres, and reserves the keys of their xTs. */
  void reload() {
    reloading.writeLock().lock();
    try {
      var stored = table.findByOpenIsTrue().map(RelayRow::toRelay).toStream().toList();
      reloadSpending(stored);
      var loaded = new OpenRelays();
      stored.forEach(loaded::put);
      open = loaded;
      keys.keepOnly(stored);
      isCurrent = true;
      hasLoaded = true;
    } finally {
      reloading.writeLock().unlock();
    }
  }

  private void reloadSpending(List<Relay> stillOpen) {
    var now = clock.instant();
    var since = Collections.max(List.of(spendingReadAt, now.minus(SponsorSpending.PERIOD)));
    var closed = table.spentSince(since).map(it -> Map.entry(it.relay().toRelay(), it.changedAt()));
    spending.reload(stillOpen, closed.toStream().toList(), now);
    spendingReadAt = now.minus(WRITE_DELAY);
  }

  /**
   * Returns whether {@link #open()} matches Postgres. Otherwise it may be out of date, and may have
   * relays that were never stored.
   */
  boolean isCurrent() {
    return isCurrent;
  }

  /** Returns whether {@link #open()} has ever been loaded. From then on it omits no relay. */
  boolean hasLoaded() {
    return hasLoaded;
  }

  /** Returns the relays that are still followed, from memory. */
  Stream<Relay> open() {
    return open.all().stream();
  }

  /** Returns one of the relays that are still followed, from memory. */
  Optional<Relay> open(Hash32 id) {
    return open.find(id);
  }

  /** Lists the sponsored transactions that an account's wallet must see as pending, from memory. */
  List<Relay> heldBy(ChainId chain, Address account) {
    return open.heldBy(chain, account);
  }

  OpenRelays.SponsoredCount countSponsored(String caller) {
    return open.countSponsored(caller);
  }

  /** Returns how much of a rollup's budget is spent or at risk, from memory. */
  SponsorSpending.BudgetUse budgetUse(ChainId chain, String caller) {
    return spending.use(chain, caller, clock.instant());
  }

  /** Returns the order as JSON, or the raw transaction. It is empty once the relay has closed. */
  Bytes requestOf(Relay relay) {
    return table.details(relay.id()).blockOptional().map(Details::request).orElse(Bytes.EMPTY);
  }

  SignedXt signedXtOf(Relay relay) {
    var details = table.details(relay.id()).blockOptional().orElseThrow();
    return json.readValue(details.signedXt(), SignedXt.class);
  }

  /** Asks the queue about the xTs of relays, and returns a function from a relay to its event. */
  Function<Relay, RelayEvent> poll(List<Relay> relays) {
    var statuses = new HashMap<XtId, RelayEvent>();
    relays.stream()
        .map(Outbox::xtOf)
        .gather(Gatherers.windowFixed(ApiLimits.STATUSES))
        .flatMap(some -> network.xts().statuses(some).stream())
        .forEach(it -> statuses.put(it.xtId(), new RelayEvent.Reported(it.status())));
    return relay -> statuses.getOrDefault(xtOf(relay), new RelayEvent.Unknown());
  }

  /**
   * Applies an event, stores the result, and submits or cancels the xT if the step asks for it. The
   * other effects are left to the caller.
   */
  Step advance(Relay relay, RelayEvent event) {
    var step = store(relay, event, Payload.NONE, "");
    if (step.effect() == Effect.SUBMIT) {
      return new Step(submit(step.relay(), signedXtOf(relay)).relay(), Effect.NONE);
    }
    if (step.effect() == Effect.CANCEL) {
      cancel(step.relay());
    }
    return step;
  }

  /** Stores a transaction that must wait for its nonce. */
  void hold(Relay relay, Bytes request) {
    var _ = store(relay, new RelayEvent.Held(), Payload.of(request), "");
  }

  /** Stores a request with its new xT, which the caller then passes to {@link #submit}. */
  Relay start(Relay relay, Payload payload, RelayEvent.Signed event, SignedXt xt) {
    Failpoints.reach("relayer.xt-signed");
    return store(relay, event, payload, json.writeValueAsString(xt)).relay();
  }

  /**
   * A relay after its xT was submitted.
   *
   * @param outcome the xT's status in the queue's response, or that the queue did not admit it
   * @param refusal the queue's reason if it refused the xT
   */
  record Submitted(Relay relay, RelayEvent outcome, Optional<Problem> refusal) {}

  /** Submits a stored xT. Throws an {@link ApiException} if the result is unknown. */
  Submitted submit(Relay relay, SignedXt xt) {
    return submit(relay, () -> network.xts().submitFor(relay.caller(), xt.user(), xt.body()));
  }

  /** Submits a stored xT, and waits some seconds for it to commit or fail. */
  Submitted submitAndWait(Relay relay, SignedXt xt) {
    return submit(
        relay, () -> waiting.xts().submitAndWaitFor(relay.caller(), xt.user(), xt.body()));
  }

  private Submitted submit(Relay relay, Supplier<StatusResponse> request) {
    Failpoints.reach("relayer.xt-stored");
    StatusName status;
    try {
      status = request.get().status();
    } catch (ApiException.Refused e) {
      var problem = e.is("overloaded") ? e.problem() : NetworkFailures.ofRequest(e);
      log.debug("the queue refuses the xT {}: {}", xtOf(relay), problem.detail());
      explain(relay, JsonRpcException.refused(problem.detail()));
      var outcome = new RelayEvent.NotAdmitted();
      return new Submitted(advance(relay, outcome).relay(), outcome, Optional.of(problem));
    }
    Failpoints.reach("relayer.xt-submitted");
    return new Submitted(relay, new RelayEvent.Reported(status), Optional.empty());
  }

  /** Records why an attempt for a sponsored transaction failed, so that its user can look it up. */
  void explain(Relay relay, JsonRpcException why) {
    if (relay.isSponsored()) {
      var data =
          why.data() != null && why.data().matches("0x(\\p{XDigit}{2}){0,1024}")
              ? Bytes.fromHex(why.data())
              : Bytes.EMPTY;
      table.explain(relay.id(), UntrustedText.clean(why.nodeMessage(), 1_000), data).block();
    }
  }

  private void cancel(Relay relay) {
    var xt = relay.xt().orElseThrow();
    try {
      keys.find(xt.sender())
          .map(key -> CancellationSignature.sign(signedXtOf(relay).binding(), key))
          .ifPresent(it -> network.xts().cancel(xt.id(), new SignedCancellation(it.bytes())));
    } catch (ApiException e) {
      log.debug("the xT {} was not cancelled: {}", xt.id(), e.getMessage());
    }
  }

  private Step store(Relay before, RelayEvent event, Payload payload, String signedXt) {
    var step = RelayLifecycle.on(before, event, clock.instant());
    var after = step.relay();
    if (after.version() == before.version()) {
      return step;
    }
    reloading.readLock().lock();
    try {
      write(after, payload, signedXt);
      open.put(after);
      spending.put(after, clock.instant());
      if (before.state() instanceof Relay.InFlight it
          && !(after.state() instanceof Relay.InFlight)) {
        keys.useLast(it.xt().sender());
        meters.counter("superblock.relayer.xts", "outcome", outcomeOf(event)).increment();
      }
    } finally {
      reloading.readLock().unlock();
    }
    return step;
  }

  private void write(Relay relay, Payload payload, String signedXt) {
    // A write that fails may still have happened. So its key is reserved, and its nonce and cost
    // count, until a reload has shown the truth.
    keys.keep(relay);
    try {
      var row = new JsonRows(List.of(RelayRow.of(relay)));
      var stored =
          table.store(row, payload.request(), payload.spender(), signedXt, clock.instant());
      if (!stored.blockOptional().orElse(false)) {
        throw new UnavailableException("another process has changed " + relay.id());
      }
    } catch (RuntimeException e) {
      isCurrent = false;
      if (relay.isOpen()) {
        open.put(open.find(relay.id()).orElse(relay));
        spending.put(relay, clock.instant());
      }
      throw e instanceof DuplicateKeyException
          ? new UnavailableException("another process uses this key or nonce", e)
          : e;
    }
  }

  private static String outcomeOf(RelayEvent event) {
    if (event instanceof RelayEvent.Reported(var status)) {
      return status.wasCommitted() ? "committed" : status.name().toLowerCase(Locale.ROOT);
    }
    return "refused";
  }

  private static XtId xtOf(Relay relay) {
    return relay.xt().orElseThrow().id();
  }
}
