package network.superblock.relayer.domain.escrow;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.escrow.EscrowInput.BlocksRead;
import network.superblock.relayer.domain.escrow.EscrowInput.Inspected;
import network.superblock.relayer.domain.escrow.EscrowInput.NotInspected;
import network.superblock.relayer.domain.escrow.EscrowInput.NotSent;
import network.superblock.relayer.domain.escrow.EscrowInput.Opened;
import network.superblock.relayer.domain.escrow.EscrowInput.Rewound;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Filling;
import network.superblock.relayer.domain.escrow.EscrowedOrder.Refunding;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.Purpose;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Setback;
import network.superblock.relayer.domain.terms.Terms;

/**
 * The open on-chain orders of one rollup. It wakes each when it is due, and passes it to {@link
 * Fills} or {@link Refunds}.
 */
public final class OrderBook {

  /** The most open orders that the relayer keeps for a rollup. */
  public static final int CAPACITY = 100_000;

  private record Timer(Instant at, Hash32 id) {}

  private static final Comparator<Timer> SOONEST =
      comparing(Timer::at).thenComparing(it -> it.id().toString());

  private final Map<Hash32, EscrowedOrder> orders = new LinkedHashMap<>();
  private final Map<Hash32, Timer> timerOf = new HashMap<>();
  private final NavigableSet<Timer> timers = new TreeSet<>(SOONEST);

  /** The deadlines of the orders that name this relayer. */
  private final NavigableSet<Timer> deadlines = new TreeSet<>(SOONEST);

  private final Fills fills = new Fills();
  private final Refunds refunds;
  private final Consumer<EscrowEffect> effects;
  private Instant now = Instant.MIN;

  public OrderBook(ChainId chain, Terms terms, KeyPool keys, Consumer<EscrowEffect> effects) {
    this.effects = effects;
    this.refunds = new Refunds(chain, terms, keys, effects, this::apply);
  }

  /** Takes over a stored order. */
  public void restore(EscrowedOrder order) {
    put(order);
  }

  /** Takes over a stored refund. The settled ones come in the order of their times. */
  public void restore(Refund refund) {
    refunds.restore(refund);
  }

  public void on(EscrowInput input, Instant time) {
    now = time;
    switch (input) {
      case BlocksRead(var opened, var closed) -> {
        opened.forEach(this::open);
        closed.forEach(it -> apply(it.id(), it.status()));
        trim();
      }
      case Rewound(var height, var refundedLater) -> {
        refundedLater.forEach(it -> change(it, new EscrowEvent.Rewound()));
        forget(orders.values().stream().filter(it -> it.deposit().openedIn() > height));
        refunds.rewind(height, now);
      }
      case Inspected state -> {
        Predicate<Hash32> isDue = id -> find(id).filter(OrderBook::isRefunding).isPresent();
        refunds.inspected(state, isDue, now).forEach(it -> reschedule(it.id()));
      }
      case NotInspected _ -> refunds.notInspected(now).forEach(it -> reschedule(it.id()));
      case NotSent(var order, var cause) ->
          apply(order, new EscrowEvent.NotRefunded(cause, /* isFinal= */ false));
    }
  }

  private void open(Opened it) {
    var order = EscrowLifecycle.found(it.deposit(), it.defect(), now);
    if (it.hasRun()) {
      order = EscrowLifecycle.on(order, new EscrowEvent.Committed(), now);
    }
    put(order);
    effects.accept(new EscrowEffect.Insert(order, it.transaction(), it.event()));
  }

  /** Follows the relay of an order's fill. Any other relay changes nothing. */
  public void relayChanged(Relay relay, Instant time) {
    now = time;
    if (!relay.isFill()) {
      return;
    }
    fills.relaying(relay.id(), relay.request().account(), relay.isOpen());
    if (relay.hasRun()) {
      apply(relay.id(), new EscrowEvent.Committed());
    } else if (relay.state() instanceof Relay.Waiting) {
      apply(relay.id(), new EscrowEvent.NotFilled(relay.setback()));
    }
    reschedule(relay.id());
  }

  /** Takes the outcome of an attempt that {@link #nextFill} has started. Ignores any other. */
  public void attemptEnded(Hash32 id, Outcome outcome, Instant time) {
    now = time;
    if (!fills.end(id)) {
      return;
    }
    switch (outcome) {
      case Outcome.Failed(var cause)
          when cause.is(Delay.OVERLOADED) || cause.is(Delay.QUEUE_CLOSED) -> {
        find(id).ifPresent(order -> fills.refused(order.user(), now));
        apply(id, new EscrowEvent.Postponed(Setback.of(cause)));
      }
      case Outcome.Failed(var cause) -> apply(id, new EscrowEvent.NotFilled(Setback.of(cause)));
      case Outcome.Kept(var cause) -> apply(id, new EscrowEvent.Postponed(Setback.of(cause)));
      case Outcome.KeptAborting _ -> apply(id, new EscrowEvent.GaveUp());
      // An xT that is no longer under way has committed.
      case Outcome.Relayed _ when !fills.isBusy(id) -> apply(id, new EscrowEvent.Committed());
      case Outcome.Relayed _, Outcome.Ended _, Outcome.Unknown _ -> {}
    }
    reschedule(id);
  }

  /** Wakes the orders that are due, and starts a round of refunds if there is work for one. */
  public void startDue(Instant time) {
    now = time;
    while (!timers.isEmpty() && !now.isBefore(timers.getFirst().at())) {
      var order = find(timers.getFirst().id()).orElseThrow();
      var lastStart = EscrowLifecycle.lastStartOf(order.deposit());
      unschedule(order);
      if (isRefunding(order)) {
        refunds.due.add(order);
      } else if (now.isBefore(lastStart)) {
        fills.due.add(order);
        wakeAt(lastStart, order);
      } else {
        change(order, new EscrowEvent.GaveUp());
      }
    }
    refunds.startDue(this::find, now);
  }

  /** Takes the order whose turn it is, if an attempt to fill it may start now. */
  public Optional<RelayInput.Received> nextFill() {
    return fills
        .next(now)
        .map(order ->
            // An on-chain order has no HTTP caller, so the quotas apply to its user.
            new RelayInput.Received(
                Relay.Request.ofFill(order.id(), order.deposit().chain(), order.user()),
                order.user().toString(),
                Purpose.FILL,
                Set.of()));
  }

  /** Returns whether orders are being opened faster than they can be filled. */
  public boolean isBehind(Instant time) {
    return fills.isBehind(time);
  }

  /** Finds the relayer's own order whose refund has been due the longest, within a week. */
  public Optional<EscrowedOrder> oldestOverdue(Instant time) {
    var since = new Timer(time.minus(EscrowLifecycle.REFUND_PERIOD), Hash32.ZERO);
    return Optional.ofNullable(deadlines.ceiling(since))
        .filter(it -> it.at().isBefore(time))
        .flatMap(it -> find(it.id()));
  }

  private void apply(Hash32 id, EscrowEvent event) {
    find(id).ifPresent(order -> change(order, event));
  }

  private void change(EscrowedOrder order, EscrowEvent event) {
    var next = EscrowLifecycle.on(order, event, now);
    if (!next.equals(order)) {
      put(next);
      effects.accept(new EscrowEffect.Update(next));
    }
  }

  /**
   * Drops the orders beyond the capacity: first the abandoned ones, and then those of the users who
   * have the most. It lets a tenth more gather, because it sorts them all.
   */
  private void trim() {
    if (orders.size() <= CAPACITY + CAPACITY / 10) {
      return;
    }
    var counts = new HashMap<Address, Integer>();
    var ranks = new HashMap<Hash32, Integer>();
    orders.values().forEach(it -> ranks.put(it.id(), counts.merge(it.user(), 1, Integer::sum)));
    forget(
        orders.values().stream()
            .sorted(
                comparing((EscrowedOrder it) -> it.state() instanceof EscrowedOrder.Abandoned)
                    .thenComparing(it -> requireNonNull(ranks.get(it.id()))))
            .skip(CAPACITY));
  }

  private void forget(Stream<EscrowedOrder> dropped) {
    for (var order : dropped.toList()) {
      remove(order);
      effects.accept(new EscrowEffect.Forget(order.id()));
    }
  }

  private void put(EscrowedOrder order) {
    find(order.id()).ifPresent(this::remove);
    if (order.isOpen()) {
      orders.put(order.id(), order);
      if (order.deposit().isOwn()) {
        deadlines.add(new Timer(order.deposit().fillDeadline(), order.id()));
      }
      reschedule(order.id());
    }
  }

  private void remove(EscrowedOrder order) {
    unschedule(order);
    deadlines.remove(new Timer(order.deposit().fillDeadline(), order.id()));
    orders.remove(order.id());
  }

  private void reschedule(Hash32 id) {
    find(id)
        .ifPresent(order -> {
          unschedule(order);
          // An xT that the queue does not decide must not hold up the refund.
          var lastStart = EscrowLifecycle.lastStartOf(order.deposit());
          if (order.state() instanceof Filling(var dueAt, _)) {
            wakeAt(fills.isBusy(id) || dueAt.isAfter(lastStart) ? lastStart : dueAt, order);
          } else if (order.state() instanceof Refunding(var dueAt, _)) {
            wakeAt(dueAt, order);
          }
        });
  }

  private void wakeAt(Instant at, EscrowedOrder order) {
    var timer = new Timer(at, order.id());
    timerOf.put(order.id(), timer);
    timers.add(timer);
  }

  private void unschedule(EscrowedOrder order) {
    Optional.ofNullable(timerOf.remove(order.id())).ifPresent(timers::remove);
    fills.due.remove(order);
    refunds.due.remove(order);
  }

  private static boolean isRefunding(EscrowedOrder order) {
    return order.state() instanceof Refunding;
  }

  private Optional<EscrowedOrder> find(Hash32 id) {
    return Optional.ofNullable(orders.get(id));
  }
}
