package network.superblock.acceptance.bank;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;

/**
 * Signals that reach some processes at the same moment. As text: {@code COMMIT KILL sequencer-A +
 * STOP kafka 8}.
 */
record BankFault(Moment moment, List<Injection> injections) {

  enum Moment {
    /** A greedy user has just read its commit. */
    COMMIT,
    /** The faulted rollup has just made its block after such a commit. */
    BLOCK,
    /** The publisher has decided a bundle and not yet written that, so the votes are open. */
    VOTE,
    /**
     * As {@link #VOTE}, but more users arrive than the network can serve, and the bundle is large
     * and holds a greedy user's xT.
     */
    RUSH,

    /** The network has just healed. */
    ANY
  }

  enum Signal {
    TERM,
    KILL,
    STOP,
    /**
     * The open connections of a link lose all data. This and the next ones are no signals of the
     * system.
     */
    SILENCE,
    /** A process reaches no broker for some time, and can open no new connection either. */
    PARTITION,

    /** Postgres's primary is fenced, and a standby is promoted. */
    PROMOTE,
    /** Kafka's brokers restart in turn. */
    ROLL,
    /** A service stops, and this checkout's version starts in its place. */
    UPGRADE,
    /** Postgres goes back to its backup, as the handbook says. */
    RESTORE
  }

  /**
   * One signal for one process.
   *
   * @param process one of {@link BankNetwork#processes} or {@link BankNetwork#links}, or the target
   *     of one of {@link BankNetwork#operations}
   * @param pause how long {@code STOP} or {@code PARTITION} lasts; zero for the other signals
   */
  record Injection(Signal signal, String process, Duration pause) {

    static Injection parse(String text) {
      var words = text.strip().split(" ", -1);
      var signal = Signal.valueOf(words[0]);
      return new Injection(
          signal,
          words[1],
          Duration.ofSeconds(
              signal == Signal.STOP || signal == Signal.PARTITION ? Long.parseLong(words[2]) : 0));
    }

    /** Returns whether the rollup needs this process for its blocks. */
    boolean stops(ChainId rollup) {
      return signal != Signal.PARTITION
          && process.matches(
              "(follower-)?(sequencer|client|op-node|conductor)-" + BankNetwork.letterOf(rollup));
    }

    /** Returns whether this can keep a decision from the rollup. */
    boolean hidesDecisionFrom(ChainId rollup) {
      return makesPublisherUnresponsive()
          || process.matches("sequencers?-" + BankNetwork.letterOf(rollup));
    }

    boolean makesPublisherUnresponsive() {
      return process.contains("kafka") || process.equals("slot-service");
    }

    @Override
    public String toString() {
      return signal + " " + process + (pause.isZero() ? "" : " " + pause.toSeconds());
    }
  }

  static BankFault parse(String text) {
    var parts = text.strip().split(" ", 2);
    return new BankFault(
        Moment.valueOf(parts[0]), Stream.of(parts[1].split("\\+")).map(Injection::parse).toList());
  }

  /** Returns the promised end of the pause in xTs, if the fault is only unresponsiveness. */
  Optional<Duration> longestPause() {

    var seconds = injections.stream().anyMatch(Injection::makesPublisherUnresponsive) ? 60 : 30;
    return Optional.of(Duration.ofSeconds(seconds))
        .filter(_ ->
            injections.stream()
                .allMatch(it -> it.signal() == Signal.SILENCE || it.signal() == Signal.PROMOTE));
  }

  boolean stops(ChainId rollup) {
    return injections.stream().anyMatch(it -> it.stops(rollup));
  }

  /** Returns whether some services still run the last release. */
  boolean isUpgrade() {
    return injections.stream().anyMatch(it -> it.signal() == Signal.UPGRADE);
  }

  boolean hidesDecisionFrom(ChainId rollup) {
    return injections.stream().anyMatch(it -> it.hidesDecisionFrom(rollup));
  }

  @Override
  public String toString() {
    return moment + " " + injections.stream().map(Injection::toString).collect(joining(" + "));
  }
}
