package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.sequencer.SequencerEffect.GiveOrder;
import network.superblock.protocol.sequencer.SequencerInput.ClientAnswered;

/** Tracks the execution client's one open order, and pauses orders after a failure. */
final class CurrentOrder {

  private static final Duration PAUSE = Duration.ofMillis(100);

  private long number;
  private Optional<ClientOrder> order = Optional.empty();
  private Instant pausedUntil = Instant.MIN;
  private boolean isFailing;
  private Instant givenAt = Instant.MIN;

  /**
   * Replaces the open order with the wanted one. An order that moves the head is never replaced,
   * because the head could then move after the next order.
   */
  Optional<GiveOrder> give(Optional<ClientOrder> wanted, Instant now) {
    if (wanted.equals(order) || order.filter(ClientOrder::movesHead).isPresent()) {
      return Optional.empty();
    }
    order = now.isBefore(pausedUntil) ? Optional.empty() : wanted;
    givenAt = now;
    return order.map(given -> new GiveOrder(++number, given));
  }

  /** Returns the order that was answered; empty if a newer one has replaced it. */
  Optional<ClientOrder> answered(ClientAnswered answer) {
    if (answer.order() != number) {
      return Optional.empty();
    }
    var answered = order;
    order = Optional.empty();
    return answered;
  }

  Instant givenAt() {
    return givenAt;
  }

  boolean has(ClientOrder wanted) {
    return order.filter(wanted::equals).isPresent();
  }

  /** Notes a failed order, and returns whether it is the first failure in a row. */
  boolean fail(Instant now) {
    var isNews = !isFailing;
    isFailing = true;
    pausedUntil = now.plus(PAUSE);
    return isNews;
  }

  void succeed() {
    isFailing = false;
  }

  Instant pausedUntil() {
    return pausedUntil;
  }
}
