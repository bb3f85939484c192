package network.superblock.protocol.sequencer;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.sequencer.SequencerEffect.GiveOrder;
import network.superblock.protocol.sequencer.SequencerInput.ClientAnswered;

/** The one order that the execution client has, and how long it is left alone after a failure. */
final class CurrentOrder {

  private static final Duration PAUSE = Duration.ofMillis(100);

  private long number;
  private Optional<ClientOrder> order = Optional.empty();
  private Instant pausedUntil = Instant.MIN;
  private boolean isFailing;
  private Instant givenAt = Instant.MIN;

  /**
   * Gives the client what is wanted now, also in place of what it has. It is left alone while it
   * moves its head, which could otherwise move after the next order.
   */
  Optional<GiveOrder> give(Optional<ClientOrder> wanted, Instant now) {
    if (wanted.equals(order) || order.filter(ClientOrder::movesHead).isPresent())
      return Optional.empty();
    order = now.isBefore(pausedUntil) ? Optional.empty() : wanted;
    givenAt = now;
    return order.map(given -> new GiveOrder(++number, given));
  }

  /** The order that was answered; empty if it does not count any more. */
  Optional<ClientOrder> answered(ClientAnswered answer) {
    if (answer.order() != number) return Optional.empty();
    var answered = order;
    order = Optional.empty();
    return answered;
  }

  /** Returns when the client got its last order. */
  Instant givenAt() {
    return givenAt;
  }

  boolean has(ClientOrder wanted) {
    return order.filter(wanted::equals).isPresent();
  }

  /** Nothing came of an order; whether that is news. */
  boolean fail(Instant now) {
    var isNews = !isFailing;
    isFailing = true;
    pausedUntil = now.plus(PAUSE);
    return isNews;
  }

  void succeed() {
    isFailing = false;
  }

  /** When the client is asked again. */
  Instant pausedUntil() {
    return pausedUntil;
  }
}
