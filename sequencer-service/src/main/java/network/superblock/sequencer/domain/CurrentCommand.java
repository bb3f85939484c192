package network.superblock.sequencer.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.sequencer.domain.api.SequencerEffect.IssueCommand;
import network.superblock.sequencer.domain.api.SequencerInput.ClientResponded;
import network.superblock.sequencer.domain.client.ClientCommand;

/** Tracks the execution client's single pending command, and backs off after a failure. */
final class CurrentCommand {

  private static final Duration PAUSE = Duration.ofMillis(100);

  private long number;
  private Optional<ClientCommand> command = Optional.empty();
  private Instant pausedUntil = Instant.MIN;
  private boolean isFailing;
  private Instant issuedAt = Instant.MIN;

  /**
   * Replaces the execution client's pending command with {@code wanted}. A command that moves the
   * head is never replaced, because it could still take effect after its replacement.
   */
  Optional<IssueCommand> issue(Optional<ClientCommand> wanted, Instant now) {
    if (wanted.equals(command) || command.filter(ClientCommand::movesHead).isPresent()) {
      return Optional.empty();
    }
    command = now.isBefore(pausedUntil) ? Optional.empty() : wanted;
    issuedAt = now;
    return command.map(given -> new IssueCommand(++number, given));
  }

  /** Returns the command that the execution client responded to; empty if it was superseded. */
  Optional<ClientCommand> completed(ClientResponded response) {
    if (response.command() != number) {
      return Optional.empty();
    }
    var completed = command;
    command = Optional.empty();
    return completed;
  }

  Optional<ClientCommand> command() {
    return command;
  }

  /** Stops waiting for the response to the pending command. */
  void abandon() {
    command = Optional.empty();
  }

  Instant issuedAt() {
    return issuedAt;
  }

  boolean has(ClientCommand wanted) {
    return command.filter(wanted::equals).isPresent();
  }

  /** Records a failed command. Returns true for the first of consecutive failures. */
  boolean fail(Instant now) {
    var isFirstFailure = !isFailing;
    isFailing = true;
    pausedUntil = now.plus(PAUSE);
    return isFirstFailure;
  }

  void succeed() {
    isFailing = false;
  }

  Instant pausedUntil() {
    return pausedUntil;
  }
}
