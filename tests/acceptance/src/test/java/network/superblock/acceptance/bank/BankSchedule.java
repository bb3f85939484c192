package network.superblock.acceptance.bank;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import network.superblock.acceptance.bank.BankFault.Moment;
import network.superblock.acceptance.bank.BankFault.Signal;
import network.superblock.acceptance.bank.BankFault.Strike;

/**
 * Draws faults from a seed. Each process and each operation has its turn before any has a second
 * one. Half of the faults also strike a second process, one that votes and blocks depend on.
 */
final class BankSchedule {
  /** It outlasts two slots, op-node's patience with a call, and op-conductor's with a leader. */
  private static final int LONGEST_PAUSE_SECONDS = 15;

  private final Random random;
  private final List<String> processes;
  private final List<Strike> operations;
  private final List<Strike> waiting = new ArrayList<>();

  BankSchedule(long seed, List<String> processes, List<Strike> operations) {
    this.operations = operations;
    this.random = new Random(seed);
    this.processes = processes;
  }

  BankFault next() {
    if (waiting.isEmpty()) {
      processes.forEach(it -> waiting.add(strike(it)));
      waiting.addAll(operations);
      Collections.shuffle(waiting, random);
    }
    var first = waiting.removeLast();
    var second =
        oneOf(
            processes.stream()
                .filter(it -> !it.equals(first.process()))
                .map(this::strike)
                .filter(it -> it.stops(A) || it.stops(B) || it.silencesPublisher())
                .toList());
    return new BankFault(
        oneOf(List.of(Moment.values())),
        random.nextBoolean() ? List.of(first) : List.of(first, second));
  }

  private Strike strike(String process) {
    var signal = oneOf(List.of(Signal.TERM, Signal.KILL, Signal.STOP));
    var seconds = signal == Signal.STOP ? 1 + random.nextInt(LONGEST_PAUSE_SECONDS) : 0;
    return new Strike(signal, process, Duration.ofSeconds(seconds));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
