package network.superblock.relayer;

import static java.util.stream.Collectors.toMap;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayInput.Received;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Terms;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.onchain.Refunder;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.xts.NetworkFailures;
import network.superblock.relayer.xts.XtSource;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.inbox.InboxStoppedException;
import network.superblock.service.inbox.Inboxes;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Feeds the relayer's domain one input at a time, stores each step's changes, and starts its calls.
 * A write that fails may still have happened, so the loop then starts a new domain from the store.
 * Thread-safe.
 */
@Component
public final class RelayerLoop implements AutoCloseable {

  private static final InboxOptions INBOX = new InboxOptions("relayer", 4_096, 1);
  private static final Outcome NO_DATABASE = new Outcome.Failed(NetworkFailures.NO_DATABASE);
  private static final Logger log = LoggerFactory.getLogger(RelayerLoop.class);

  /**
   * A domain, from its start until a write fails.
   *
   * @param sources what builds the xTs of each request that the domain works on
   * @param waiting the callers who wait for the end of that work
   */
  private record Run(
      Relayer domain,
      Map<Hash32, XtSource> sources,
      Map<Hash32, CompletableFuture<Outcome>> waiting) {}

  private final OutageLog outage = new OutageLog(log, "storing works again");
  private final Terms terms;
  private final RelayerStore store;
  private final RelayView view;
  private final RelayCalls calls;
  private final Refunder refunder;
  private final SigningKeys keys;
  private final RelayerMeters meters;
  private final InstantSource clock;
  private final Executor threads;
  private final Inbox<Runnable> inbox;
  private volatile @Nullable Run run;

  @Autowired
  RelayerLoop(
      Terms terms,
      RelayerStore store,
      RelayView view,
      RelayCalls calls,
      Refunder refunder,
      SigningKeys keys,
      RelayerMeters meters,
      InstantSource clock,
      Inboxes inboxes) {
    this(
        terms,
        store,
        view,
        calls,
        refunder,
        keys,
        meters,
        clock,
        inboxes,
        Thread::startVirtualThread);
  }

  RelayerLoop(
      Terms terms,
      RelayerStore store,
      RelayView view,
      RelayCalls calls,
      Refunder refunder,
      SigningKeys keys,
      RelayerMeters meters,
      InstantSource clock,
      Inboxes inboxes,
      Executor threads) {
    this.terms = terms;
    this.store = store;
    this.view = view;
    this.calls = calls;
    this.refunder = refunder;
    this.keys = keys;
    this.meters = meters;
    this.clock = clock;
    this.threads = threads;
    this.inbox = inboxes.open(INBOX, batch -> batch.forEach(Runnable::run));
  }

  /** Passes on a request, and blocks until the work on it has ended or the caller's time is up. */
  public Outcome request(Received received, XtSource source) {
    var id = received.request().id();
    var result = new CompletableFuture<Outcome>();
    Runnable message =
        () -> {
          var current = run;
          if (current == null) {
            result.complete(NO_DATABASE);
            return;
          }
          current.sources().putIfAbsent(id, source);
          var _ =
              current
                  .waiting()
                  .computeIfAbsent(id, _ -> new CompletableFuture<>())
                  .thenAccept(result::complete);
          step(current, domain -> domain.on(received, clock.instant()));
        };
    if (run == null || !inbox.offer(message)) {
      return NO_DATABASE;
    }
    var late = new Failure.Delayed(Failure.Delay.NO_RESPONSE, "The relayer has no result yet");
    return result
        .completeOnTimeout(
            new Outcome.Unknown(late), ApiLimits.RELAYER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /** Passes on news that a later read repeats, so it may get lost. */
  public void tell(RelayInput input) {
    var _ = inbox.offer(() -> step(run, domain -> domain.on(input, clock.instant())));
  }

  /**
   * Passes on what a rollup's blocks say, and blocks until that is stored.
   *
   * @param input runs in the loop, so that what it reads from the store is current
   * @param afterwards runs in the loop once the step is stored
   * @throws UnavailableException if the step may not be stored
   */
  public void apply(ChainId chain, Supplier<EscrowInput> input, Runnable afterwards) {
    await(() -> {
      var current = run;
      stored(input).ifPresent(it -> step(current, domain -> domain.on(chain, it, clock.instant())));
      if (current == null || !current.equals(run) || !stores(afterwards)) {
        throw new UnavailableException("the relayer's database does not respond");
      }
    });
  }

  /** Lets the domain start what is due, and blocks until it has. Starts a domain if none runs. */
  void tick() {
    await(() -> {
      if (run == null) {
        stored(() -> store.load(clock.instant())).ifPresent(this::start);
      }
      step(run, it -> it.tick(clock.instant()));
      var domain = Optional.ofNullable(run).map(Run::domain);
      domain.ifPresent(it -> meters.watchOverdue(it, clock.instant()));
      view.setBehind(domain.map(it -> it.behind(clock.instant())).orElse(Set.of()));
    });
  }

  /** Starts again from the store if a process that this one has replaced has changed it since. */
  void compareWithStore() {
    await(() ->
        stores(() -> {
          var versions = view.all().stream().collect(toMap(Relay::id, Relay::version));
          if (!versions.equals(store.openVersions())) {
            throw new UnavailableException("another process has changed the stored requests");
          }
        }));
  }

  /** Blocks until the loop has handled all that it was given. */
  void drain() {
    await(() -> {});
  }

  boolean isRunning() {
    return run != null;
  }

  @Override
  public void close() {
    inbox.abort();
  }

  private void start(Relayer.Stored stored) {
    view.replace(stored.relays().stream().map(Relayer.Changed::relay).toList());
    var domain = new Relayer(terms, keys.balances(), stored, clock.instant());
    run = new Run(domain, new ConcurrentHashMap<>(), new HashMap<>());
  }

  /** Runs a step, unless its domain has been replaced. */
  private void step(@Nullable Run of, Function<Relayer, Relayer.Effects> input) {
    if (of == null || !of.equals(run)) {
      return;
    }
    var effects = input.apply(of.domain());
    // A wallet must see a transaction as pending as soon as it may be stored.
    storedIn(effects).filter(Relay::isHeld).forEach(view::put);
    if (stores(() -> store.write(effects, clock.instant()))) {
      storedIn(effects).forEach(view::put);
      effects.relays().forEach(effect -> carryOut(of, effect));
      effects.escrows().forEach(effect -> carryOut(of, effect));
    }
  }

  private Stream<Relay> storedIn(Relayer.Effects effects) {
    return effects.relays().stream()
        .flatMap(it -> it instanceof RelayEffect.Store s ? Stream.of(s.relay()) : Stream.empty());
  }

  private void carryOut(Run of, RelayEffect effect) {
    switch (effect) {
      case RelayEffect.Store it -> {
        outage.worked();
        view.changed(it.relay().id());
      }
      case RelayEffect.Delete(var relay) -> view.put(relay);
      case RelayEffect.Respond(var id, var outcome) -> {
        of.sources().remove(id);
        Optional.ofNullable(of.waiting().remove(id)).ifPresent(it -> it.complete(outcome));
      }
      case RelayEffect.CountXt(var end) -> meters.countXt(end);
      case RelayEffect.Cancel(var relay) -> threads.execute(() -> calls.cancel(relay));
      case RelayEffect.Call call ->
          threads.execute(() -> {
            var result = calls.run(call, of.sources());
            put(() -> step(of, domain -> domain.on(result, clock.instant())));
          });
    }
  }

  private void carryOut(Run of, EscrowEffect effect) {
    switch (effect) {
      case EscrowEffect.Insert it -> view.changed(it.order().id());
      case EscrowEffect.Update(var order) -> {
        outage.worked();
        meters.countOrder(order);
        view.changed(order.id());
      }
      case EscrowEffect.Forget(var id) -> view.changed(id);
      case EscrowEffect.StoreRefund _ -> {}
      case EscrowEffect.CountRefund it -> meters.countRefund(it);
      case EscrowEffect.Inspect it ->
          threads.execute(() -> report(of, it.chain(), refunder.inspect(it)));
      case EscrowEffect.Send(var refunds) ->
          threads.execute(() ->
              refunder.send(refunds).forEach(it -> report(of, refunds.getFirst().chain(), it)));
    }
  }

  private void report(Run of, ChainId chain, EscrowInput result) {
    put(() -> step(of, domain -> domain.on(chain, result, clock.instant())));
  }

  private boolean stores(Runnable write) {
    return stored(
            () -> {
              write.run();
              return true;
            })
        .isPresent();
  }

  /** Uses the store. If that fails, it ends the domain and returns empty. */
  private <T> Optional<T> stored(Supplier<T> query) {
    try {
      return Optional.of(query.get());
    } catch (RuntimeException e) {
      outage.failed("storing fails: " + Failures.describe(e));
      var unknown = new Outcome.Unknown(NetworkFailures.NO_DATABASE);
      Optional.ofNullable(run)
          .ifPresent(it -> it.waiting().values().forEach(w -> w.complete(unknown)));
      run = null;
      return Optional.empty();
    }
  }

  /** Runs work in the loop, and rethrows its {@link UnavailableException}. */
  private void await(Runnable work) {
    var done = new CompletableFuture<Optional<UnavailableException>>();
    put(() -> {
      try {
        work.run();
        done.complete(Optional.empty());
      } catch (UnavailableException e) {
        done.complete(Optional.of(e));
      }
    });
    var failure = Mono.fromFuture(done).block();
    if (failure != null && failure.isPresent()) {
      throw failure.get();
    }
  }

  private void put(Runnable message) {
    try {
      inbox.put(message);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (InboxStoppedException _) {
      log.debug("the relayer is stopping, and drops a message");
    }
  }
}
