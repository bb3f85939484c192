package network.superblock.relayer.domain.relay;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.relay.Authorization.Payload;
import network.superblock.relayer.domain.relay.RelayEffect.Call;
import network.superblock.relayer.domain.relay.RelayEffect.Cancel;
import network.superblock.relayer.domain.relay.RelayEffect.CountXt;
import network.superblock.relayer.domain.relay.RelayEffect.Delete;
import network.superblock.relayer.domain.relay.RelayEffect.Forward;
import network.superblock.relayer.domain.relay.RelayEffect.Load;
import network.superblock.relayer.domain.relay.RelayEffect.Poll;
import network.superblock.relayer.domain.relay.RelayEffect.Prepare;
import network.superblock.relayer.domain.relay.RelayEffect.ReadNonces;
import network.superblock.relayer.domain.relay.RelayEffect.ReadReceipts;
import network.superblock.relayer.domain.relay.RelayEffect.Respond;
import network.superblock.relayer.domain.relay.RelayEffect.Store;
import network.superblock.relayer.domain.relay.RelayEffect.Submit;
import network.superblock.relayer.domain.relay.RelayInput.BalancesRead;
import network.superblock.relayer.domain.relay.RelayInput.BaseFeeRead;
import network.superblock.relayer.domain.relay.RelayInput.Handled;
import network.superblock.relayer.domain.relay.RelayInput.KeyUnfunded;
import network.superblock.relayer.domain.relay.RelayInput.Loaded;
import network.superblock.relayer.domain.relay.RelayInput.NeedsNoXt;
import network.superblock.relayer.domain.relay.RelayInput.NoncesRead;
import network.superblock.relayer.domain.relay.RelayInput.NotPrepared;
import network.superblock.relayer.domain.relay.RelayInput.NotSubmitted;
import network.superblock.relayer.domain.relay.RelayInput.Polled;
import network.superblock.relayer.domain.relay.RelayInput.Prepared;
import network.superblock.relayer.domain.relay.RelayInput.Received;
import network.superblock.relayer.domain.relay.RelayInput.Reported;
import network.superblock.relayer.domain.relay.RelayInput.Submitted;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Failure.Delayed;
import network.superblock.relayer.domain.terms.Failure.Refusal;
import network.superblock.relayer.domain.terms.Failure.Refused;
import network.superblock.relayer.domain.terms.Setback;
import network.superblock.relayer.domain.terms.Terms;

/**
 * The path that all requests share: each is loaded, gets a key, is prepared, priced, stored and
 * submitted, and is then followed until its last xT has ended. At most one call runs for a request
 * at a time. See docs/operators/relayer.md.
 */
public final class Relays {

  /** How often the statuses of open xTs are read, in case the queue's events have a gap. */
  public static final Duration POLL = Duration.ofSeconds(2);

  private static final Duration NONCE_POLL = Duration.ofMillis(500);

  /** How many keys an attempt tries in a row, if they lack ether. */
  private static final int KEYS_TO_TRY = 3;

  private static final Failure NO_KEY =
      new Delayed(
          Delay.OVERLOADED, "The relayer has no signing key with enough ether free for you");
  private static final Failure NOT_YET = new Delayed(Delay.NOT_IN_TIME, "No xT has committed yet");
  private static final Failure NOT_IN_TIME =
      new Delayed(
          Delay.NOT_IN_TIME,
          "Its xT did not commit in time, because its fees were too low or the network too busy");

  /** The call that is running for a request. */
  private sealed interface Work {}

  /** The request is being read, or its xT is being prepared. */
  private sealed interface Unsigned extends Work {
    Received received();
  }

  private record Loading(Received received) implements Unsigned {}

  private record Preparing(Attempt attempt, Address key) implements Unsigned {
    @Override
    public Received received() {
      return attempt.received();
    }
  }

  /**
   * The xT is on its way to the queue.
   *
   * @param attempt the attempt that has signed it; empty if it was submitted before
   * @param early the events that have overtaken the queue's response
   */
  private record Submitting(Optional<Attempt> attempt, boolean isSimulated, List<Reported> early)
      implements Work {}

  private record Handling() implements Work {}

  private final Terms terms;
  private final KeyPool keys;
  private final RelayLedger ledger;
  private final Consumer<RelayEffect> effects;
  private final SkipRule skipRule = new SkipRule();
  private final Map<Hash32, Work> work = new HashMap<>();
  private final Map<ChainId, Wei> baseFees = new HashMap<>();

  /** The orders in {@link #work} whose nonce another order has used in the meantime. */
  private final Set<Hash32> overtaken = new HashSet<>();

  // When each read is due next. A read that is running is never due.
  private final Map<ChainId, Instant> nextNonceReads = new HashMap<>();
  private Instant nextPoll = Instant.MIN;

  private Instant now = Instant.MIN;

  public Relays(Terms terms, KeyPool keys, Consumer<RelayEffect> effects) {
    this.terms = terms;
    this.keys = keys;
    this.effects = effects;
    this.ledger = new RelayLedger(terms, keys);
  }

  /** Takes over a stored relay. The closed ones come in the order of their times. */
  public void restore(Relay relay, Instant changedAt) {
    ledger.put(relay, changedAt);
  }

  public boolean isOpen(Hash32 id) {
    return ledger.open.find(id).isPresent();
  }

  public void on(RelayInput input, Instant time) {
    now = time;
    switch (input) {
      case Received it -> receive(it);
      case Loaded it -> admit(end(it.id(), Loading.class).received(), it);
      case Prepared it -> price(end(it.id(), Preparing.class), it);
      case NotPrepared(var id, var failure) -> fail(end(id, Unsigned.class), failure);
      case KeyUnfunded it -> changeKey(end(it.id(), Preparing.class), it);
      case NeedsNoXt(var id) -> {
        keys.giveBack(end(id, Preparing.class).key());
        advance(id, new RelayEvent.NeedsNoXt());
      }
      case Submitted(var id, var report) -> submitted(id, end(id, Submitting.class), report);
      case NotSubmitted(var id, var failure) ->
          notSubmitted(id, end(id, Submitting.class), failure);
      case Reported it -> report(it);
      case Polled(var known, var unknown) -> {
        nextPoll = now.plus(POLL);
        known.forEach(this::report);
        unknown.stream()
            .flatMap(xt -> ledger.open.find(xt).filter(this::isIdle).stream())
            .toList()
            .forEach(relay -> apply(relay, new RelayEvent.Unknown()));
      }
      case NoncesRead(var chain, var next) -> {
        nextNonceReads.put(chain, now.plus(NONCE_POLL));
        for (var relay : waitingTransactions(chain)) {
          Optional.ofNullable(next.get(relay.request().account()))
              .ifPresent(nonce -> apply(relay, new RelayEvent.NonceRead(nonce)));
        }
      }
      case Handled(var id, var result) -> {
        var _ = end(id, Handling.class);
        advance(id, result);
      }
      case BalancesRead(var balances) -> keys.update(balances);
      case BaseFeeRead(var chain, var baseFee) -> baseFees.put(chain, baseFee);
    }
  }

  /** Starts the retries and the reads that are due. */
  public void tick(Instant time) {
    now = time;
    idle().forEach(relay -> apply(relay, new RelayEvent.Polled()));
    var xts = idle().stream().flatMap(it -> it.xt().stream()).map(Relay.Xt::id).toList();
    if (!xts.isEmpty() && !now.isBefore(nextPoll)) {
      nextPoll = Instant.MAX;
      effects.accept(new Poll(xts));
    }
    for (var chain : terms.chains()) {
      var senders = waitingTransactions(chain).stream().map(it -> it.request().account()).toList();
      if (!senders.isEmpty() && !now.isBefore(nextNonceReads.getOrDefault(chain, now))) {
        nextNonceReads.put(chain, Instant.MAX);
        effects.accept(new ReadNonces(chain, senders.stream().distinct().toList()));
      }
    }
  }

  private void receive(Received received) {
    var id = received.request().id();
    if (work.containsKey(id)) {
      return;
    }
    var known = ledger.open.find(id);
    if (known.isEmpty()) {
      load(received);
      return;
    }
    // The xT of a relay has a setback only while the queue has not confirmed that it has it.
    var isUnconfirmed = known.get().xt().isPresent() && !known.get().setback().equals(Setback.NONE);
    advance(id, isUnconfirmed ? new RelayEvent.Unconfirmed() : new RelayEvent.Polled());
  }

  private void load(Received received) {
    work.put(received.request().id(), new Loading(received));
    effects.accept(new Load(received.request(), received.purpose()));
  }

  private void retry(Relay relay) {
    load(new Received(relay.request(), relay.caller(), Purpose.RETRY, Set.of()));
  }

  /** Decides what a request gets, given what is stored about its nonce. */
  private void admit(Received received, Loaded loaded) {
    var id = loaded.id();
    var known = loaded.history().stream().filter(it -> it.id().equals(id)).findFirst();
    var isNew = received.purpose() != Purpose.RETRY;
    if (received.purpose() == Purpose.REMEMBER) {
      if (known.isEmpty()) {
        apply(received(received, known), new RelayEvent.Forwarded());
      }
      replaceRivals(received).forEach(it -> effects.accept(new Cancel(it)));
      respond(id, new Outcome.Ended());
    } else if (!isNew && !isOpen(id)) {
      respond(id, new Outcome.Ended());
    } else if (isNew && known.filter(it -> !it.mayStartAgain()).isPresent()) {
      respond(id, outcomeOf(known.get()));
    } else {
      var relay = ledger.open.find(id).orElseGet(() -> received(received, known));
      var attempt = Attempt.of(received, relay, loaded.authorization(), loaded.history());
      if (loaded.history().stream().anyMatch(it -> it.hasRun() && !it.id().equals(id))) {
        overtaken.add(id);
      }
      refusalOf(attempt)
          .ifPresentOrElse(it -> fail(new Loading(received), it), () -> begin(attempt));
    }
  }

  private Relay received(Received it, Optional<Relay> ended) {
    return it.purpose() == Purpose.FILL
        ? RelayLifecycle.receiveFill(it.request(), it.caller(), ended, now)
        : RelayLifecycle.receive(it.request(), it.caller(), ended, now);
  }

  private Optional<Failure> refusalOf(Attempt attempt) {
    var baseFee = baseFees.getOrDefault(attempt.relay().request().chain(), Wei.ZERO);
    var isNewTransaction = attempt.relay().isSponsored() && attempt.purpose() != Purpose.RETRY;
    return attempt
        .authorization()
        .fee()
        .flatMap(fee -> terms.refusalOf(fee, baseFee, now))
        .or(() -> refusalForNonce(attempt.received()))
        .or(() ->
            isNewTransaction
                ? ledger.refusalForCapacity(attempt.relay().caller(), attempt.purpose())
                : Optional.empty());
  }

  /** Rejects a request whose nonce belongs to another, unless it can still replace that one. */
  private Optional<Failure> refusalForNonce(Received received) {
    var isTaken =
        overtaken.contains(received.request().id())
            || ledger.open.rivalsOf(received.request()).stream()
                .anyMatch(it ->
                    !received.replaces().contains(it.id())
                        || it.state() instanceof Relay.Committed);
    var kind = received.request().kind() == Relay.Kind.ORDER ? "order" : "transaction";
    return isTaken
        ? Optional.of(
            new Refused(Refusal.NONCE_TAKEN, "Another " + kind + " of yours has this nonce"))
        : Optional.empty();
  }

  private void begin(Attempt attempt) {
    var relay = attempt.relay();
    if (relay.aborts() >= RelayLifecycle.MAX_ABORTS) {
      respond(relay.id(), new Outcome.KeptAborting());
      return;
    }
    if (attempt.purpose() == Purpose.HOLD) {
      store(relay, attempt.authorization().payload(), Optional.empty());
      replaceRivals(attempt.received()).forEach(it -> effects.accept(new Cancel(it)));
      respond(relay.id(), new Outcome.Kept(NOT_YET));
      return;
    }
    var key =
        attempt.keysTried() < KEYS_TO_TRY
            ? keys.take(relay.borrower(), attempt.needs())
            : Optional.<Address>empty();
    if (key.isPresent()) {
      prepare(new Preparing(attempt, key.get()), skipRule.allows(attempt, now));
    } else {
      var failure = keys.balances().refusalOf(attempt.needs()).orElse(NO_KEY);
      fail(new Loading(attempt.received()), failure);
    }
  }

  private void prepare(Preparing next, boolean mayUseQuote) {
    work.put(next.attempt().relay().id(), next);
    effects.accept(new Prepare(next.attempt().relay(), next.key(), mayUseQuote));
  }

  private void changeKey(Preparing last, KeyUnfunded unfunded) {
    var chain = unfunded.chain();
    keys.update(unfunded.balances());
    if (terms.chains().contains(chain)) {
      keys.useLast(last.key());
      var balance = unfunded.balances().of(chain, last.key()).orElse(Wei.ZERO);
      begin(last.attempt().needingMore(chain, balance));
    } else {
      fail(last, terms.notServed(chain));
    }
  }

  /** Stores and submits an xT if somebody pays for it. */
  private void price(Preparing preparing, Prepared prepared) {
    var attempt = preparing.attempt();
    var cost = prepared.cost();
    var fee = attempt.authorization().fee();
    var unpaid =
        fee.isPresent()
            ? terms.refusalOf(fee.get(), cost)
            : terms.refusalOf(cost).or(() -> ledger.refusalForBudget(attempt.relay(), cost, now));
    var refusal = refusalForNonce(attempt.received()).or(() -> unpaid);
    if (attempt.purpose() == Purpose.RETRY && !isOpen(prepared.id())) {
      fail(preparing, NOT_YET);
    } else if (unpaid.isPresent() && !prepared.isSimulated()) {
      // A quote overstates the cost and may be wrong, so only a simulation refuses a request.
      prepare(preparing, /* mayUseQuote= */ false);
    } else if (refusal.isPresent()) {
      fail(preparing, refusal.get());
    } else if ((fee.isEmpty() && !keys.balances().canPay(preparing.key(), cost.maxByChain()))
        || !keys.confirm(preparing.key(), cost.maxByChain())) {
      fail(preparing, NO_KEY);
    } else {
      submit(attempt, new Relay.Xt(prepared.xt().id(), preparing.key()), prepared);
    }
  }

  private void submit(Attempt attempt, Relay.Xt xt, Prepared prepared) {
    var event = new RelayEvent.Signed(xt, prepared.cost().maxByChain());
    var signed = Optional.of(new SignedXt(prepared.xt(), attempt.user(), prepared.binding()));
    var relay =
        store(
            RelayLifecycle.on(attempt.relay(), event, now).relay(),
            attempt.authorization().payload(),
            signed);
    work.put(
        relay.id(),
        new Submitting(Optional.of(attempt), prepared.isSimulated(), new ArrayList<>()));
    // The user of an order that was not simulated gets a simulation's result if its xT fails.
    var waits = !prepared.isSimulated() && !relay.isSponsored();
    effects.accept(new Submit(relay, signed, waits, replaceRivals(attempt.received())));
  }

  /**
   * Ends the transactions that a request replaces, and returns those whose xT is to be cancelled.
   */
  private List<Relay> replaceRivals(Received received) {
    return ledger.open.rivalsOf(received.request()).stream()
        .filter(it -> received.replaces().contains(it.id()))
        .map(it -> change(it, new RelayEvent.Replaced(), Setback.NONE))
        .filter(step -> step.effect() == RelayLifecycle.Effect.CANCEL)
        .map(RelayLifecycle.Step::relay)
        .toList();
  }

  private void fail(Unsigned failed, Failure failure) {
    if (failed instanceof Preparing it) {
      keys.giveBack(it.key());
    }
    var id = failed.received().request().id();
    var event = failure.mayPass() ? new RelayEvent.Delayed() : new RelayEvent.Failed();
    var isKept =
        ledger
            .open
            .find(id)
            .map(it -> change(it, event, Setback.of(failure)).relay())
            .filter(Relay::isOpen)
            .isPresent();
    respond(id, isKept ? new Outcome.Kept(failure) : new Outcome.Failed(failure));
  }

  private void submitted(Hash32 id, Submitting submitting, Reported response) {
    var relay = follow(ledger.open.find(id).orElseThrow(), response);
    for (var event : submitting.early()) {
      relay = relay.xt().isPresent() && relay.isOpen() ? follow(relay, event) : relay;
    }
    if (!submitting.isSimulated() && !relay.isSponsored() && relay.xt().isEmpty()) {
      retry(relay);
    } else if (relay.xt().isPresent() && submitting.attempt().isPresent()) {
      respond(id, new Outcome.Relayed(relay.xt().get().id(), true));
    } else {
      respond(id, outcomeOf(relay));
    }
  }

  private void notSubmitted(Hash32 id, Submitting submitting, Failure failure) {
    var relay = ledger.open.find(id).orElseThrow();
    if (!submitting.early().isEmpty()) {
      submitted(id, submitting, submitting.early().getFirst());
      return;
    }
    var isFirst =
        submitting
            .attempt()
            .filter(it -> it.purpose() != Purpose.RETRY && it.received().replaces().isEmpty())
            .isPresent();
    if (isFirst && relay.isSponsored() && failure.is(Delay.QUEUE_CLOSED)) {
      // The wallet is told that its transaction has failed, and may send it again later.
      var ended = RelayLifecycle.on(relay, new RelayEvent.Withdrawn(), now).relay();
      ledger.put(ended, now);
      effects.accept(new Delete(ended));
      respond(id, new Outcome.Failed(failure));
      return;
    }
    var isRefused = !failure.is(Delay.NO_RESPONSE) && !failure.is(Delay.QUEUE_CLOSED);
    var isShed = isFirst && !relay.isSponsored() && failure.is(Delay.OVERLOADED);
    var event =
        isShed
            ? new RelayEvent.Withdrawn()
            : isRefused ? new RelayEvent.NotAdmitted() : new RelayEvent.Delayed();
    var _ = change(relay, event, Setback.of(failure));
    respond(id, isShed ? new Outcome.Failed(failure) : new Outcome.Kept(failure));
  }

  private void report(Reported report) {
    var relay = ledger.open.find(report.xt());
    if (relay.isPresent() && work.get(relay.get().id()) instanceof Submitting submitting) {
      submitting.early().add(report);
    } else if (relay.filter(this::isIdle).isPresent()) {
      var _ = follow(relay.get(), report);
    }
  }

  /** Applies an xT's status to its relay. */
  private Relay follow(Relay relay, Reported report) {
    var status = report.status();
    if (status == StatusName.ABORTED || status == StatusName.EXPIRED) {
      skipRule.failed(relay.caller(), now);
    }
    var hasFailed = status.hasEnded() && !status.wasCommitted();
    var setback = hasFailed ? Setback.of(NOT_IN_TIME).then(report.setback()) : Setback.NONE;
    return run(change(relay, new RelayEvent.Reported(status), setback));
  }

  /** Applies an event to a request, and responds unless that has started another call. */
  private void advance(Hash32 id, RelayEvent event) {
    var relay = ledger.open.find(id).map(it -> run(change(it, event, Setback.NONE)));
    if (!work.containsKey(id)) {
      respond(id, relay.map(Relays::outcomeOf).orElse(new Outcome.Ended()));
    }
  }

  private void apply(Relay relay, RelayEvent event) {
    var _ = run(change(relay, event, Setback.NONE));
  }

  private RelayLifecycle.Step change(Relay before, RelayEvent event, Setback setback) {
    var step = RelayLifecycle.on(before, event, now);
    var after = step.relay().after(setback);
    if (before.state() instanceof Relay.InFlight && !(after.state() instanceof Relay.InFlight)) {
      effects.accept(new CountXt(event));
    }
    return after.equals(before)
        ? step
        : new RelayLifecycle.Step(store(after, Payload.NONE, Optional.empty()), step.effect());
  }

  private Relay store(Relay changed, Payload payload, Optional<SignedXt> xt) {
    var relay = changed.nextVersion();
    ledger.put(relay, now);
    effects.accept(new Store(relay, payload, xt));
    if (relay.hasRun()) {
      work.forEach((id, each) -> {
        if (each instanceof Unsigned it && it.received().request().isRivalOf(relay.request())) {
          overtaken.add(id);
        }
      });
    }
    return relay;
  }

  /** Starts the call that a step asks for. */
  private Relay run(RelayLifecycle.Step step) {
    var relay = step.relay();
    switch (step.effect()) {
      case SIGN -> retry(relay);
      case SUBMIT -> {
        work.put(relay.id(), new Submitting(Optional.empty(), true, new ArrayList<>()));
        effects.accept(new Submit(relay, Optional.empty(), false, List.of()));
      }
      case CANCEL -> effects.accept(new Cancel(relay));
      case FORWARD -> handle(relay, new Forward(relay));
      case READ_RECEIPTS -> handle(relay, new ReadReceipts(relay));
      case NONE -> {}
    }
    return relay;
  }

  private void handle(Relay relay, Call call) {
    if (work.putIfAbsent(relay.id(), new Handling()) == null) {
      effects.accept(call);
    }
  }

  private static Outcome outcomeOf(Relay relay) {
    if (relay.isSponsored() && !relay.isHeld()) {
      return new Outcome.Ended();
    }
    return switch (relay.state()) {
      case Relay.InFlight it -> new Outcome.Relayed(it.xt().id(), false);
      case Relay.Committed(var xt) -> new Outcome.Relayed(xt.id(), false);
      case Relay.Waiting _ -> new Outcome.Kept(NOT_YET);
      case Relay.Ended _ when relay.aborts() >= RelayLifecycle.MAX_ABORTS ->
          new Outcome.KeptAborting();
      case Relay.Ended _ ->
          new Outcome.Failed(
              new Refused(Refusal.REFUSED_BY_NETWORK, "The order did not commit within an hour"));
    };
  }

  private void respond(Hash32 id, Outcome outcome) {
    overtaken.remove(id);
    effects.accept(new Respond(id, outcome));
  }

  /** Takes the call whose result has arrived. Throws if another one was running. */
  private <W extends Work> W end(Hash32 id, Class<W> expected) {
    return expected.cast(requireNonNull(work.remove(id)));
  }

  private boolean isIdle(Relay relay) {
    return !work.containsKey(relay.id());
  }

  private List<Relay> idle() {
    return ledger.open.all().stream().filter(this::isIdle).toList();
  }

  private List<Relay> waitingTransactions(ChainId chain) {
    return idle().stream()
        .filter(it -> it.isSponsored() && it.xt().isEmpty() && it.request().chain().equals(chain))
        .toList();
  }
}
