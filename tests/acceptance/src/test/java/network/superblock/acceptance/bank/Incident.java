package network.superblock.acceptance.bank;

import java.time.Duration;
import java.time.Instant;
import network.superblock.acceptance.bank.BankFault.Signal;
import network.superblock.acceptance.bank.BankFault.Strike;
import network.superblock.ethereum.ChainId;

/**
 * A fault that has happened.
 *
 * @param began just before its first signal
 * @param silentAt when Kafka or the publisher, if it struck them, had surely ceased to work
 */
record Incident(BankFault fault, Instant began, Instant silentAt) {
  /** The sequencer's default. */
  private static final Duration MAX_BLOCK_DELAY = Duration.ofSeconds(3);

  /** A decision may take this long to reach a sequencer on a busy machine. */
  private static final Duration IN_FLIGHT = Duration.ofSeconds(1);

  /**
   * Says whether this may break an xT on an OP rollup. Of the events that
   * docs/concepts/guarantees.md lists, a schedule can cause only one: a running sequencer with an
   * open vote gets no answer for {@code max-block-delay}.
   */
  boolean excuses(ChainId brokenOn, Instant startedAt, Instant committedAt) {
    var sequencer = "sequencer-" + BankNetwork.letterOf(brokenOn);
    var own = fault.strikes().stream().filter(it -> it.process().equals(sequencer)).findAny();
    if (own.filter(it -> it.signal() != Signal.STOP).isPresent()) {
      return false;
    }
    var enough = own.map(Strike::pause).orElse(Duration.ZERO).plus(MAX_BLOCK_DELAY);
    return startedAt.isBefore(silentAt)
        && committedAt.isAfter(began.minus(IN_FLIGHT))
        && fault.strikes().stream()
            .filter(Strike::silencesPublisher)
            .filter(it -> it.signal() != Signal.ROLL && it.signal() != Signal.UPGRADE)
            .anyMatch(it -> it.signal() != Signal.STOP || it.pause().compareTo(enough) >= 0);
  }
}
