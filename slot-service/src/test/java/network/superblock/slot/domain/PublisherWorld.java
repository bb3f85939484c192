package network.superblock.slot.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.Fixtures;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.slot.domain.PublisherEffect.Append;
import network.superblock.slot.domain.PublisherEffect.ReadInputs;
import network.superblock.slot.domain.PublisherEffect.SendHeartbeat;
import network.superblock.slot.domain.PublisherEffect.StopInputs;
import network.superblock.slot.domain.PublisherEffect.WakeAt;
import network.superblock.slot.domain.PublisherInput.AppendFailed;
import network.superblock.slot.domain.PublisherInput.Appended;
import network.superblock.slot.domain.PublisherInput.HeartbeatRead;
import network.superblock.slot.domain.PublisherInput.InputRead;
import network.superblock.slot.domain.PublisherInput.InputsCaughtUp;
import network.superblock.slot.domain.PublisherInput.LogCaughtUp;
import network.superblock.slot.domain.PublisherInput.LogIsWhole;
import network.superblock.slot.domain.PublisherInput.LogRead;
import network.superblock.slot.domain.PublisherInput.TimePassed;
import network.superblock.slot.domain.leadership.LeadershipRules;
import network.superblock.slot.domain.leadership.LeadershipState;
import network.superblock.slot.domain.scheduling.SlotRules;

/** Replicas of the publisher over one slot topic and one input topic, in a time of their own. */
final class PublisherWorld {

  static final String PARTITION = "inputs-0";

  private static final Duration STEP = Duration.ofMillis(50);

  private record Entry(Leader writer, SlotRecord record) {}

  final List<ProtocolMessage> inputs = new ArrayList<>();

  /** The records that count. */
  final List<SlotRecord> log = new ArrayList<>();

  final SortedMap<String, Replica> replicas = new TreeMap<>();
  private final List<Entry> topic = new ArrayList<>();
  private final List<Term> heartbeats = new ArrayList<>();
  private final SlotRules rules;
  private final ActiveRollupSource rollups;
  private LeaderFilter filter = LeaderFilter.atStart();
  private Instant now = Fixtures.GENESIS;

  PublisherWorld(SlotRules rules, ActiveRollupSource rollups) {
    this.rules = rules;
    this.rollups = rollups;
  }

  Instant now() {
    return now;
  }

  /** Starts the replica, or starts it again after a crash. */
  Replica start(String name) {
    var replica = new Replica(name, 0);
    replicas.put(name, replica);
    return replica;
  }

  void run(Duration time) {
    for (var end = now.plus(time); now.isBefore(end); now = now.plus(STEP)) {
      List.copyOf(replicas.values()).forEach(Replica::step);
    }
  }

  Optional<Replica> leader() {
    return replicas.values().stream()
        .filter(
            replica -> replica.publisher.leadershipState() instanceof LeadershipState.LeaderState)
        .findFirst();
  }

  <R extends SlotRecord> List<R> logged(Class<R> kind) {
    return log.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private void write(Leader writer, List<SlotRecord> records) {
    for (var record : records) {
      topic.add(new Entry(writer, record));
      var reading = filter.read(writer, record);
      filter = reading.next();
      if (reading instanceof Reading.Accepted) {
        log.add(record);
      }
    }
  }

  /** A replica with its loop. */
  final class Replica {

    final Publisher publisher;

    /** How many of the records of each batch reach the topic; the rest is lost, and it says so. */
    Optional<Integer> appendsOnly = Optional.empty();

    boolean isPaused;
    private final String name;
    private LeaderFilter read = LeaderFilter.atStart();
    private int next;
    private Optional<Term> readsFor = Optional.empty();
    private int nextInput;
    private int nextHeartbeat = heartbeats.size();
    private Instant alarm = Instant.MAX;
    private final List<Append> appending = new ArrayList<>();

    Replica(String name, int from) {
      this.name = name;
      this.next = from;
      publisher =
          new Publisher(
              rules,
              new LeadershipRules(name, Duration.ofMillis(500), Duration.ofMillis(1500)),
              Fixtures.GENESIS_LEDGER,
              rollups);
      if (from == 0) {
        tell(new LogIsWhole());
      }
      readLog();
      tell(
          new LogCaughtUp(
              read instanceof LeaderFilter.LedBy(var last) ? last.term() : new Term(0)));
    }

    void step() {
      if (isPaused) {
        return;
      }
      readLog();
      while (nextHeartbeat < heartbeats.size()) {
        tell(new HeartbeatRead(heartbeats.get(nextHeartbeat++)));
      }
      readInputs();
      for (var batch : List.copyOf(appending)) {
        appending.remove(batch);
        // An empty batch stands for a heartbeat.
        if (batch.records().isEmpty() && appendsOnly.isEmpty()) {
          heartbeats.add(batch.term());
        }
        var landing = appendsOnly.map(some -> Math.min(some, batch.records().size()));
        write(
            new Leader(batch.term(), name),
            batch.records().subList(0, landing.orElse(batch.records().size())));
        tell(landing.isPresent() ? new AppendFailed() : new Appended());
      }
      if (!now.isBefore(alarm)) {
        alarm = Instant.MAX;
        tell(new TimePassed());
      }
    }

    private void readLog() {
      while (next < topic.size()) {
        var entry = topic.get(next++);
        var reading = read.read(entry.writer(), entry.record());
        read = reading.next();
        if (reading instanceof Reading.Accepted) {
          tell(new LogRead(entry.record()));
        }
      }
    }

    private void readInputs() {
      var term = readsFor;
      while (term.isPresent() && term.equals(readsFor) && nextInput < inputs.size()) {
        var message = inputs.get(nextInput);
        tell(new InputRead(term.get(), PARTITION, nextInput++, message));
      }
      if (term.isPresent() && term.equals(readsFor)) {
        tell(new InputsCaughtUp(term.get()));
      }
    }

    private void tell(PublisherInput input) {
      for (var effect : publisher.on(input, now)) {
        switch (effect) {
          case Append append -> {
            assertThat(appending).as("batches that were not acknowledged").isEmpty();
            appending.add(append);
          }
          case SendHeartbeat(var claim) -> {
            assertThat(appending).as("batches that were not acknowledged").isEmpty();
            appending.add(new Append(claim.term(), List.of()));
          }
          case ReadInputs reading -> {
            readsFor = Optional.of(reading.term());
            nextInput = Math.toIntExact(next(reading.from()));
          }
          case StopInputs _ -> readsFor = Optional.empty();
          case WakeAt(var at) -> alarm = at;
        }
      }
    }
  }

  static long next(InputOffsets from) {
    return from.next().getOrDefault(PARTITION, 0L);
  }
}
