package network.superblock.relayer.simulation;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowEvent;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.LogSearch;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayEvent;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayInput.BaseFeeRead;
import network.superblock.relayer.domain.relay.RelayInput.Handled;
import network.superblock.relayer.domain.relay.RelayInput.Loaded;
import network.superblock.relayer.domain.relay.RelayInput.NoncesRead;
import network.superblock.relayer.domain.relay.RelayInput.Received;

/** One process of the relayer, from its start to its crash. It runs the shipped domain. */
final class RelayerProcess {

  /** The longest that an honest user's order waits for its turn on an undisturbed network. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

  final Relayer domain;
  private final RelayerSimulation world;
  private final Timeline time;
  private final Store store;
  private final Rollup rollup;
  private final LogSearch search;
  private final Map<Hash32, List<Consumer<Outcome>>> callers = new HashMap<>();

  /** When each order was last stored, or its relay was. */
  private final Map<Hash32, Instant> changedAt = new HashMap<>();

  boolean isAlive = true;

  /** Whether the process crashes within one of its next writes. */
  boolean isDoomed;

  private boolean knowsBaseFee;

  RelayerProcess(RelayerSimulation world) {
    this.world = world;
    this.time = world.time;
    this.store = world.store;
    this.rollup = world.rollup;
    this.domain = new Relayer(RelayerSimulation.TERMS, world.keys, store.load(), time.now());
    this.search = new LogSearch(store.cursor, rollup.height());
    time.disturb(Duration.ofSeconds(2));
  }

  void tick() {
    step(() -> domain.tick(time.now()));
    if (rollup.outages.get() == 0) {
      tell(new BaseFeeRead(Rollup.CHAIN, Wei.of(rollup.baseFee())));
      knowsBaseFee = true;
      scan();
    }
  }

  void request(Received received, Consumer<Outcome> caller) {
    callers.computeIfAbsent(received.request().id(), _ -> new ArrayList<>()).add(caller);
    tell(received);
  }

  void tell(RelayInput input) {
    step(() -> domain.on(input, time.now()));
  }

  private void tell(EscrowInput input) {
    step(() -> domain.on(Rollup.CHAIN, input, time.now()));
  }

  private void step(Supplier<Relayer.Effects> input) {
    if (!isAlive) {
      return;
    }
    var effects = input.get();
    for (var statement : store.statementsOf(effects, time.now())) {
      statement.run();
      if (isDoomed && time.oneIn(3)) {
        world.crash();
        return;
      }
    }
    effects.relays().forEach(this::carryOut);
    effects.escrows().forEach(this::carryOut);
  }

  private void carryOut(RelayEffect effect) {
    var queue = world.queue;
    switch (effect) {
      case RelayEffect.Store it -> changedAt.put(it.relay().id(), time.now());
      case RelayEffect.Delete _, RelayEffect.CountXt _ -> {}
      case RelayEffect.Respond(var id, var outcome) -> {
        changedAt.put(id, time.now());
        Stream.ofNullable(callers.remove(id))
            .flatMap(List::stream)
            .forEach(it -> it.accept(outcome));
      }
      case RelayEffect.Cancel(var relay) -> time.within(50, () -> queue.cancel(relay));
      case RelayEffect.Load(var request, _) -> {
        requireTimelyTurn(request.id());
        call(
            10,
            () ->
                new Loaded(
                    request.id(), world.authorizationOf(request), store.withNonceOf(request)));
      }
      case RelayEffect.Prepare it -> {
        var order = world.orders.get(it.relay().id());
        var isFlood = order != null && order.kind == Order.Kind.FLOODING;
        assertThat(!isFlood || requireNonNull(order).fee.bitLength() > 1 || !knowsBaseFee)
            .as("an order of one wei needs no simulation")
            .isTrue();
        call(isFlood ? 15_000 : 150, () -> queue.prepare(it));
      }
      case RelayEffect.Submit it ->
          call(
              50,
              () -> {
                it.cancelFirst().forEach(queue::cancel);
                return queue.submit(it.relay());
              });
      case RelayEffect.Poll(var xts) -> call(50, () -> queue.poll(xts));
      case RelayEffect.ReadNonces(var chain, var accounts) ->
          call(
              50,
              () ->
                  new NoncesRead(
                      chain,
                      accounts.stream()
                          .collect(toMap(it -> it, it -> queue.nonces.getOrDefault(it, 0L)))));
      case RelayEffect.Forward(var relay) -> {
        assertThat(queue.committed)
            .as("a committed transaction never goes to the mempool")
            .doesNotContainKey(relay.id());
        call(50, () -> new Handled(relay.id(), new RelayEvent.Forwarded()));
      }
      case RelayEffect.ReadReceipts(var relay) ->
          call(
              50,
              () ->
                  new Handled(
                      relay.id(),
                      new RelayEvent.Mined(Map.of(Rollup.CHAIN, XtQueue.costOf(relay)))));
    }
  }

  /** Runs a call after some time, and gives the domain its result a little later. */
  private void call(long millis, Supplier<RelayInput> call) {
    time.within(
        millis,
        () -> {
          if (isAlive) {
            var result = call.get();
            time.within(50, () -> tell(result));
          }
        });
  }

  private void requireTimelyTurn(Hash32 id) {
    var order = world.orders.get(id);
    if (order != null
        && order.kind == Order.Kind.HONEST
        && requireNonNull(store.orders.get(id)).state()
            instanceof EscrowedOrder.Filling(var dueAt, _)) {
      var due =
          Collections.max(List.of(dueAt, time.disturbedUntil(), changedAt.getOrDefault(id, dueAt)));
      assertThat(Duration.between(due, time.now()))
          .as("the wait of %s for its turn", order)
          .isLessThan(LONGEST_WAIT);
    }
  }

  private void carryOut(EscrowEffect effect) {
    if (effect instanceof EscrowEffect.Inspect round) {
      time.within(
          100,
          () -> {
            var state = rollup.inspect(round);
            time.within(100, () -> tell(state));
          });
    } else if (effect instanceof EscrowEffect.CountRefund it
        && it.outcome() == EscrowEffect.RefundOutcome.OVER_BUDGET) {
      assertThat(requireNonNull(world.orders.get(it.order())).kind)
          .as("the kind of an order whose fee covers its refund, but which gets none")
          .isNotEqualTo(Order.Kind.COSTLY);
    } else if (effect instanceof EscrowEffect.Send(var refunds)) {
      for (var refund : refunds) {
        assertThat(world.queue.committed)
            .as("a filled order gets no refund")
            .doesNotContainKey(refund.order());
        time.within(
            100,
            () ->
                Optional.of(refund)
                    .filter(_ -> isAlive && rollup.outages.get() == 0)
                    .ifPresent(rollup::send));
      }
    }
  }

  private void scan() {
    for (var steps = 0; isAlive && steps < 1_000; steps++) {
      switch (search.next(rollup.head())) {
        case LogSearch.Done _ -> {
          return;
        }
        case LogSearch.Rewind(var height) -> {
          store.cursor = search.cursor();
          var later =
              store.orders.values().stream()
                  .filter(
                      it -> it.state() instanceof EscrowedOrder.Refunded r && r.height() > height);
          tell(new EscrowInput.Rewound(height, later.toList()));
          search.rewound();
        }
        case LogSearch.Probe probe -> {
          var _ = search.probed(probe, probe.height() >= rollup.firstWithLogs);
        }
        case LogSearch.Read read when read.first() < rollup.firstWithLogs -> {
          if (!search.refused(read, /* isTemporary= */ false)) {
            return;
          }
        }
        case LogSearch.Read read -> read(read);
      }
    }
  }

  private void read(LogSearch.Read read) {
    if (read.after()
        .filter(it -> !rollup.blockAt(it.number().value()).equals(Optional.of(it)))
        .isPresent()) {
      search.forked();
      return;
    }
    var touched = rollup.touchedIn(read.first(), read.last());
    LongPredicate isRead = height -> height >= read.first() && height <= read.last();
    var opened =
        touched.stream()
            .filter(it -> isRead.test(it.openedIn))
            .map(it ->
                new EscrowInput.Opened(
                    it.deposit(),
                    Hash32.ZERO,
                    Bytes.EMPTY,
                    Optional.empty(),
                    store.isFilled(it.id)));
    var closed =
        touched.stream()
            .filter(it -> isRead.test(it.closedIn))
            .map(it ->
                new EscrowInput.Closed(it.id, new EscrowEvent.Observed(it.escrow, it.closedIn)));
    if (!touched.isEmpty()) {
      tell(new EscrowInput.BlocksRead(opened.toList(), closed.toList()));
    }
    search.advanced(rollup.blockAt(read.last()).orElseThrow());
    if (isAlive && !touched.isEmpty()) {
      store.cursor = search.cursor();
    }
  }
}
