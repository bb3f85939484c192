package network.superblock.acceptance.bank;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import network.superblock.acceptance.bank.BankFault.Injection;
import network.superblock.acceptance.bank.BankFault.Moment;
import network.superblock.acceptance.bank.BankFault.Signal;

/**
 * Draws faults from a seed. In each round every process and operation gets one fault, and every
 * link to Kafka has two. Half of the faults also hit a second process or link, one that votes and
 * blocks depend on.
 */
final class BankSchedule {
  /** It outlasts two slots, op-node's timeout for a call, and op-conductor's for a leader. */
  private static final int LONGEST_PAUSE_SECONDS = 15;

  /** It also outlasts an xT, and the time for which the publisher's services repeat a write. */
  private static final int LONGEST_PARTITION_SECONDS = 40;

  private final Random random;
  private final List<String> processes;
  private final List<String> links;
  private final List<Injection> operations;
  private final List<Injection> waiting = new ArrayList<>();

  BankSchedule(long seed, List<String> processes, List<String> links, List<Injection> operations) {
    this.operations = operations;
    this.random = new Random(seed);
    this.processes = processes;
    this.links = links;
  }

  BankFault next() {
    if (waiting.isEmpty()) {
      processes.forEach(it -> waiting.add(injection(it)));
      links.forEach(it -> waiting.addAll(List.of(partition(it), partition(it))));
      waiting.addAll(operations);
      Collections.shuffle(waiting, random);
    }
    var first = waiting.removeLast();
    var second =
        oneOf(
            Stream.concat(
                    processes.stream()
                        .map(this::injection)
                        .filter(
                            it -> it.stops(A) || it.stops(B) || it.makesPublisherUnresponsive()),
                    links.stream().map(this::partition))
                .filter(it -> !it.process().equals(first.process()))
                .toList());
    return new BankFault(
        oneOf(List.of(Moment.values())),
        random.nextBoolean() ? List.of(first) : List.of(first, second));
  }

  private Injection injection(String process) {
    var signal = oneOf(List.of(Signal.TERM, Signal.KILL, Signal.STOP));
    var seconds = signal == Signal.STOP ? 1 + random.nextInt(LONGEST_PAUSE_SECONDS) : 0;
    return new Injection(signal, process, Duration.ofSeconds(seconds));
  }

  private Injection partition(String link) {
    return new Injection(
        Signal.PARTITION, link, Duration.ofSeconds(1 + random.nextInt(LONGEST_PARTITION_SECONDS)));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
