package network.superblock.relayer.simulation;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Hash32;
import network.superblock.relayer.domain.Relayer;
import network.superblock.relayer.domain.escrow.EscrowEffect;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.domain.escrow.LogCursor;
import network.superblock.relayer.domain.escrow.Refund;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayEffect;

/** The relayer's tables, with their unique indexes. */
final class Store {

  final Map<Hash32, Relayer.Changed> relays = new LinkedHashMap<>();
  final Map<Hash32, EscrowedOrder> orders = new LinkedHashMap<>();
  private final Map<List<Long>, Refund> refunds = new LinkedHashMap<>();
  Optional<LogCursor> cursor = Optional.empty();

  Relayer.Stored load() {
    return new Relayer.Stored(
        relays.values().stream().sorted(comparing(Relayer.Changed::at)).toList(),
        orders.values().stream().filter(EscrowedOrder::isOpen).toList(),
        refunds.values().stream().sorted(comparing(Store::timeOf)).toList());
  }

  private static Instant timeOf(Refund refund) {
    return switch (refund.state()) {
      case Refund.Pending(var sentAt) -> sentAt;
      case Refund.Settled it -> it.at();
    };
  }

  /** Lists a step's changes as statements, in the order in which the service runs them. */
  List<Runnable> statementsOf(Relayer.Effects effects, Instant now) {
    var all = new ArrayList<Runnable>();
    for (var effect : effects.relays()) {
      if (effect instanceof RelayEffect.Store it) {
        all.add(() -> put(it.relay(), now));
      } else if (effect instanceof RelayEffect.Delete(var relay)) {
        all.add(() -> relays.remove(relay.id()));
      }
    }
    if (!effects.escrows().isEmpty()) {
      all.add(() -> effects.escrows().forEach(this::writeRefund));
      all.add(() -> effects.escrows().forEach(this::writeOrder));
    }
    return all;
  }

  private void put(Relay relay, Instant now) {
    assertThat(find(relay.id()).map(Relay::version).orElse(0))
        .as("the stored version")
        .isEqualTo(relay.version() - 1);
    relays.put(relay.id(), new Relayer.Changed(relay, now));
    assertThat(
            all()
                .filter(it -> it.state() instanceof Relay.InFlight)
                .map(it -> it.xt().orElseThrow().sender()))
        .as("the keys of the xTs in flight")
        .doesNotHaveDuplicates();
    assertThat(
            withNonceOf(relay.request()).stream()
                .filter(it -> !it.isSponsored() && !(it.state() instanceof Relay.Ended)))
        .as("the orders with one nonce")
        .hasSizeLessThan(2);
  }

  private void writeRefund(EscrowEffect effect) {
    if (effect instanceof EscrowEffect.StoreRefund(var it)) {
      refunds.put(List.of(it.nonce(), (long) it.number()), it);
    }
  }

  private void writeOrder(EscrowEffect effect) {
    switch (effect) {
      case EscrowEffect.Insert it -> orders.put(it.order().id(), it.order());
      case EscrowEffect.Update(var order) -> {
        var before = orders.replace(order.id(), order);
        assertThat(before == null || before.setback().isDelay() || !order.setback().isDelay())
            .as("a delay hides the real cause of %s", order)
            .isTrue();
      }
      case EscrowEffect.Forget(var id) -> orders.remove(id);
      default -> {}
    }
  }

  Stream<Relay> all() {
    return relays.values().stream().map(Relayer.Changed::relay);
  }

  Optional<Relay> find(Hash32 id) {
    return Optional.ofNullable(relays.get(id)).map(Relayer.Changed::relay);
  }

  List<Relay> withNonceOf(Relay.Request request) {
    return all()
        .filter(it ->
            it.request().account().equals(request.account())
                && it.request().nonce().equals(request.nonce()))
        .toList();
  }

  boolean isFilled(Hash32 id) {
    return find(id).filter(Relay::hasRun).isPresent()
        || (orders.containsKey(id) && orders.get(id).state() instanceof EscrowedOrder.Filled);
  }
}
