package network.superblock.sequencer.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.sequencer.domain.api.SequencerEffect.GiveCommand;
import network.superblock.sequencer.domain.api.SequencerInput.ClientAnswered;
import network.superblock.sequencer.domain.client.ClientCommand;

/** Tracks the execution client's single pending command, and backs off after a failure. */
final class CurrentCommand {

  private static final Duration PAUSE = Duration.ofMillis(100);

  private long number;
  private Optional<ClientCommand> command = Optional.empty();
  private Instant pausedUntil = Instant.MIN;
  private boolean isFailing;
  private Instant givenAt = Instant.MIN;

  /**
   * Replaces the pending command with {@code wanted}. A command that moves the head is never
   * replaced, because the head could then move after the next command.
   */
  Optional<GiveCommand> give(Optional<ClientCommand> wanted, Instant now) {
    if (wanted.equals(command) || command.filter(ClientCommand::movesHead).isPresent()) {
      return Optional.empty();
    }
    command = now.isBefore(pausedUntil) ? Optional.empty() : wanted;
    givenAt = now;
    return command.map(given -> new GiveCommand(++number, given));
  }

  /** Returns the command that the response belongs to; empty if it was superseded. */
  Optional<ClientCommand> answered(ClientAnswered answer) {
    if (answer.command() != number) {
      return Optional.empty();
    }
    var answered = command;
    command = Optional.empty();
    return answered;
  }

  Optional<ClientCommand> command() {
    return command;
  }

  /** Stops waiting for the response to the pending command. */
  void abandon() {
    command = Optional.empty();
  }

  Instant givenAt() {
    return givenAt;
  }

  boolean has(ClientCommand wanted) {
    return command.filter(wanted::equals).isPresent();
  }

  /** Records a failed command. Returns true for the first of consecutive failures. */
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
