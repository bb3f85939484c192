package network.superblock.relayer.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.escrow.EscrowEvent;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.relay.RelayInput.NotPrepared;
import network.superblock.relayer.domain.relay.RelayInput.NotSubmitted;
import network.superblock.relayer.domain.relay.RelayInput.Polled;
import network.superblock.relayer.domain.relay.RelayInput.Prepared;
import network.superblock.relayer.domain.relay.RelayInput.Reported;
import network.superblock.relayer.domain.relay.RelayInput.Submitted;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Failure.Delayed;
import network.superblock.relayer.domain.terms.Failure.WouldFail;
import network.superblock.relayer.domain.terms.OrderCost;
import network.superblock.relayer.domain.terms.Setback;

/** A queue with outages, pauses and a limited capacity, which loses responses and events. */
final class XtQueue {

  static final Failure SLIPPAGE = new WouldFail("The price has moved", Bytes.fromHex("0x01"), "");
  private static final Failure DOWN = new Delayed(Delay.NO_RESPONSE, "The queue is down");

  /** An xT that the queue has admitted. */
  static final class Xt {
    final Relay relay;
    StatusName status = StatusName.QUEUED;

    Xt(Relay relay) {
      this.relay = relay;
    }
  }

  /** A sponsored xT that has committed, and what it has cost. */
  record Paid(Instant at, long wei) {}

  final AtomicInteger outages = new AtomicInteger();
  final AtomicInteger pauses = new AtomicInteger();
  final Map<Hash32, XtId> committed = new HashMap<>();
  final List<Paid> sponsored = new ArrayList<>();

  /** The next nonce of each wallet. */
  final Map<Address, Long> nonces = new HashMap<>();

  Consumer<Reported> listener = _ -> {};

  private final Map<XtId, Xt> xts = new HashMap<>();
  private final Map<Address, Xt> byKey = new HashMap<>();
  private final Timeline time;
  private final Rollup rollup;
  private final Map<Hash32, Order> orders;
  private final int capacity;
  private long signed;

  XtQueue(Timeline time, Rollup rollup, Map<Hash32, Order> orders) {
    this.time = time;
    this.rollup = rollup;
    this.orders = orders;
    this.capacity = 4 + time.random.nextInt(8);
    time.faults(outages);
    time.faults(pauses);
  }

  RelayInput prepare(RelayEffect.Prepare call) {
    var id = call.relay().id();
    var order = orders.get(id);
    if (outages.get() > 0) {
      return new NotPrepared(id, DOWN);
    }
    if (order != null
        && (order.kind != Order.Kind.HONEST
            || order.escrow != EscrowEvent.Escrow.OPEN
            || order.failuresLeft-- > 0)) {
      return new NotPrepared(id, SLIPPAGE);
    }
    var legs =
        Stream.of(Rollup.CHAIN, new ChainId(2))
            .map(chain -> new TransactionRequest(chain, List.of(AbiWord.of(++signed).bytes())));
    var now = Wei.of(rollup.baseFee() * 500_000);
    var cost = OrderCost.NONE.plus(Rollup.CHAIN, now, now.times(2));
    return new Prepared(id, new XtRequest(legs.toList()), Hash32.ZERO, cost, !call.mayUseQuote());
  }

  RelayInput submit(Relay relay) {
    var xt = relay.xt().orElseThrow();
    if (outages.get() > 0) {
      return new NotSubmitted(relay.id(), DOWN);
    }
    if (!xts.containsKey(xt.id())) {
      if (pauses.get() > 0) {
        return new NotSubmitted(relay.id(), new Delayed(Delay.QUEUE_CLOSED, "Paused"));
      }
      if (byKey.size() >= capacity) {
        time.disturb(Duration.ofSeconds(2));
        return new NotSubmitted(relay.id(), new Delayed(Delay.OVERLOADED, "Full"));
      }
      assertThat(byKey).as("one xT for each key").doesNotContainKey(xt.sender());
      assertThat(committed)
          .as("a request that has run gets no further xT")
          .doesNotContainKey(relay.id());
      var admitted = new Xt(relay);
      xts.put(xt.id(), admitted);
      byKey.put(xt.sender(), admitted);
      time.within(2_000, () -> decide(admitted));
    }
    return time.oneIn(15)
        ? new NotSubmitted(relay.id(), DOWN)
        : new Submitted(relay.id(), reportOf(xt.id()));
  }

  void cancel(Relay relay) {
    var xt = xts.get(relay.xt().orElseThrow().id());
    if (outages.get() == 0 && xt != null && xt.status == StatusName.QUEUED && !time.oneIn(3)) {
      end(xt, StatusName.CANCELLED);
    }
  }

  private void decide(Xt xt) {
    var relay = xt.relay;
    var order = orders.get(relay.id());
    var account = relay.request().account();
    if (xt.status != StatusName.QUEUED) {
      return;
    }
    if (time.oneIn(8) || (order != null && order.escrow != EscrowEvent.Escrow.OPEN)) {
      end(xt, StatusName.EXPIRED);
    } else if (order == null
        && (time.oneIn(6)
            || (relay.isSponsored()
                && nonces.getOrDefault(account, 0L) != relay.request().nonce().longValue()))) {
      end(xt, StatusName.ABORTED);
    } else {
      assertThat(committed.put(relay.id(), relay.xt().orElseThrow().id()))
          .as("an earlier commit")
          .isNull();
      Optional.ofNullable(order).ifPresent(it -> rollup.close(it, EscrowEvent.Escrow.FILLED));
      if (relay.isSponsored()) {
        nonces.merge(account, 1L, Long::sum);
        sponsored.add(new Paid(time.now(), costOf(relay).amount().longValue()));
      }
      end(xt, StatusName.COMMITTED);
      time.within(2_000, () -> end(xt, StatusName.INCLUDED));
    }
  }

  /** Returns what a committed xT really costs. */
  static Wei costOf(Relay relay) {
    return new Wei(requireNonNull(relay.cost().get(Rollup.CHAIN)).amount().shiftRight(1));
  }

  private void end(Xt xt, StatusName status) {
    var signedXt = xt.relay.xt().orElseThrow();
    xt.status = status;
    byKey.remove(signedXt.sender(), xt);
    if (outages.get() == 0 && !time.oneIn(10)) {
      listener.accept(reportOf(signedXt.id()));
    }
  }

  RelayInput poll(List<XtId> asked) {
    var reachable = outages.get() > 0 ? List.<XtId>of() : asked;
    return new Polled(
        reachable.stream().filter(xts::containsKey).map(this::reportOf).toList(),
        reachable.stream().filter(it -> !xts.containsKey(it)).toList());
  }

  private Reported reportOf(XtId xt) {
    var status = requireNonNull(xts.get(xt)).status;
    return new Reported(
        xt, status, status == StatusName.ABORTED ? Setback.of(SLIPPAGE) : Setback.NONE);
  }
}
