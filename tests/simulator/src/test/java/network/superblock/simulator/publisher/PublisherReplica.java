package network.superblock.simulator.publisher;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import network.superblock.protocol.Term;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.LedBy;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.kafka.Partition;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Reader;
import network.superblock.simulator.kafka.Signed;
import network.superblock.simulator.kafka.Topics;
import network.superblock.slot.domain.PublisherEffect;
import network.superblock.slot.domain.PublisherEffect.Append;
import network.superblock.slot.domain.PublisherEffect.ReadInputs;
import network.superblock.slot.domain.PublisherEffect.StopInputs;
import network.superblock.slot.domain.PublisherEffect.WakeAt;
import network.superblock.slot.domain.PublisherInput;

/** One run of a replica of the publisher. */
public final class PublisherReplica {

  private final RunningProcess process;
  private final Topics topics;
  private final String name;
  private final PublisherBrain brain;
  private final List<Reader<?>> inputs = new ArrayList<>();
  private final Deque<PublisherInput> waiting = new ArrayDeque<>();
  private final long end;
  private LeaderFilter filter = LeaderFilter.atStart();
  private int unread;
  private long wakeCall;

  /** Starts to read the log. */
  public PublisherReplica(
      RunningProcess process, Topics topics, String name, PublisherBrain brain) {
    this.process = process;
    this.topics = topics;
    this.name = name;
    this.brain = brain;
    this.end = topics.slot().end();
    on(new PublisherInput.LogIsWhole());
    if (end == 0) {
      on(new PublisherInput.LogCaughtUp(new Term(0)));
    }
    topics.slot().read(process, 0, this::read);
    topics
        .heartbeats()
        .read(
            process,
            topics.heartbeats().end(),
            (_, term) -> on(new PublisherInput.HeartbeatRead(term)));
  }

  private void read(long offset, Published entry) {
    var reading = filter.read(entry.writer(), entry.record());
    filter = reading.next();
    if (reading instanceof Reading.Accepted(var _, var record)) {
      on(new PublisherInput.LogRead(record));
    }
    if (offset == end - 1) {
      on(new PublisherInput.LogCaughtUp(lastTerm()));
    }
  }

  private Term lastTerm() {
    return filter instanceof LedBy(var leader) ? leader.term() : new Term(0);
  }

  /** One input after the other, also when an effect of the one before leads to the next. */
  private void on(PublisherInput input) {
    waiting.add(input);
    if (waiting.size() > 1) {
      return;
    }
    while (!waiting.isEmpty()) {
      for (var effect : brain.on(waiting.getFirst(), process.now())) {
        carryOut(effect);
      }
      waiting.removeFirst();
    }
  }

  private void carryOut(PublisherEffect effect) {
    switch (effect) {
      case Append append -> append(append);
      case PublisherEffect.SendHeartbeat(var claim) ->
          topics.heartbeats().append(process, List.of(claim.term()), this::responded);
      case ReadInputs(var term, var from) -> readInputs(term, from);
      case StopInputs _ -> stopInputs();
      case WakeAt(var instant) -> {
        var call = ++wakeCall;
        process.at(
            instant,
            () -> {
              if (call == wakeCall) {
                on(new PublisherInput.TimePassed());
              }
            });
      }
    }
  }

  private void append(Append append) {
    var writer = new Leader(append.term(), name);
    var batch = append.records().stream().map(record -> new Published(writer, record)).toList();
    topics.slot().append(process, batch, this::responded);
  }

  private void responded(boolean isKnown) {
    on(isKnown ? new PublisherInput.Appended() : new PublisherInput.AppendFailed());
  }

  private void readInputs(Term term, InputOffsets from) {
    stopInputs();
    unread = 1;
    for (var votes : topics.votes().all()) {
      read(term, from, votes);
    }
    for (var verdicts : topics.verdicts().all()) {
      read(term, from, verdicts);
    }
    read(term, from, topics.xts());
    read(term, from, topics.settlement());
    caughtUp(term);
  }

  private <T> void read(Term term, InputOffsets from, Partition<T> partition) {
    var first = from.next().getOrDefault(partition.name(), 0L);
    var last = partition.end() - 1;
    if (first <= last) {
      unread++;
    }
    inputs.add(
        partition.read(
            process,
            first,
            (offset, record) -> {
              on(new PublisherInput.InputRead(term, partition.name(), offset, messageOf(record)));
              if (offset == last) {
                caughtUp(term);
              }
            }));
  }

  private void caughtUp(Term term) {
    if (--unread == 0) {
      on(new PublisherInput.InputsCaughtUp(term));
    }
  }

  private void stopInputs() {
    inputs.forEach(Reader::stop);
    inputs.clear();
  }

  private static ProtocolMessage messageOf(Object record) {
    return switch (record) {
      case Signed signed -> signed.message();
      case ProtocolMessage message -> message;
      default -> throw new IllegalArgumentException("no message: " + record);
    };
  }
}
