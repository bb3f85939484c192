package network.superblock.slot;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.lifecycle.Failures;
import network.superblock.slot.domain.Publisher;
import network.superblock.slot.domain.PublisherEffect;
import network.superblock.slot.domain.PublisherInput;
import network.superblock.slot.kafka.KafkaPublisherInputs;
import network.superblock.slot.kafka.SlotLogWriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds the publisher one input at a time and runs its effects. Kafka writes are asynchronous;
 * records produced during a write form the next batch. Confined to the inbox's thread.
 */
final class PublisherLoop {

  private static final Logger log = LoggerFactory.getLogger(PublisherLoop.class);

  /** Schedules an input for the publisher's event loop at the given time. Never blocks. */
  interface InputScheduler {
    void at(Instant instant, SlotInput input);
  }

  private final Publisher publisher;
  private final SlotLogWriter journal;
  private final KafkaPublisherInputs inputs;
  private final InputScheduler scheduler;
  private final InstantSource clock;
  private final List<SlotObserver> observers;
  private Instant timerDeadline = Instant.MAX;

  PublisherLoop(
      Publisher publisher,
      SlotLogWriter journal,
      KafkaPublisherInputs inputs,
      InputScheduler scheduler,
      InstantSource clock,
      List<SlotObserver> observers) {
    this.publisher = publisher;
    this.journal = journal;
    this.inputs = inputs;
    this.scheduler = scheduler;
    this.clock = clock;
    this.observers = observers;
  }

  void accept(List<SlotInput> batch) {
    for (var input : batch) {
      switch (input) {
        case SlotInput.EntryRead(var entry) -> {
          take(new PublisherInput.LogRead(entry.record()));
          observers.forEach(observer -> observer.read(entry, publisher.state()));
        }
        case SlotInput.Acknowledged(var records, var took) -> {
          observers.forEach(observer -> observer.written(records, took));
          take(new PublisherInput.Appended());
        }
        case SlotInput.TimerFired(var at) -> {
          // The inbox cannot cancel timers, so ignore a timer that has been superseded.
          if (at.equals(timerDeadline)) {
            take(new PublisherInput.TimePassed());
          }
        }
        case SlotInput.OtherInput(var publisherInput) -> {
          if (publisherInput instanceof PublisherInput.InputRead read) {
            observers.forEach(observer -> observer.received(read.message()));
          }
          take(publisherInput);
        }
      }
    }
  }

  private void take(PublisherInput input) {
    var before = publisher.leadershipState();
    publisher.on(input, clock.instant()).forEach(this::carryOut);
    var after = publisher.leadershipState();
    if (before.getClass().equals(after.getClass())
        && !(input instanceof PublisherInput.LogCaughtUp)) {
      return;
    }
    log.info("{}, term {}", after.getClass().getSimpleName(), after.term());
    observers.forEach(observer -> observer.leadershipChanged(after));
  }

  private void carryOut(PublisherEffect effect) {
    switch (effect) {
      case PublisherEffect.Append(var term, var records) -> append(term, records);
      case PublisherEffect.SendHeartbeat(var claim) ->
          appendResult(
              claim.term(),
              journal.sendHeartbeat(claim),
              () -> new SlotInput.OtherInput(new PublisherInput.Appended()));
      case PublisherEffect.ReadInputs(var term, var from) -> inputs.lead(term, from);
      case PublisherEffect.StopInputs _ -> inputs.follow();
      case PublisherEffect.WakeAt(var at) -> {
        timerDeadline = at;
        scheduler.at(at, new SlotInput.TimerFired(at));
      }
    }
  }

  private void append(Term term, List<SlotRecord> records) {
    var started = clock.instant();
    Failpoints.reach("slot.decided", records);
    appendResult(
        term,
        journal.append(term, records),
        () -> {
          Failpoints.reach("slot.acknowledged", records);
          return new SlotInput.Acknowledged(records, Duration.between(started, clock.instant()));
        });
  }

  /** Notifies the publisher when a write to Kafka succeeds or fails. */
  private void appendResult(Term term, CompletableFuture<?> appended, Supplier<SlotInput> success) {
    var _ =
        appended.whenComplete((_, failure) -> {
          if (failure != null) {
            log.warn(
                "term {} ends: the log did not acknowledge: {}", term, Failures.describe(failure));
          }
          var appendResult =
              failure == null
                  ? success.get()
                  : new SlotInput.OtherInput(new PublisherInput.AppendFailed());
          scheduler.at(clock.instant(), appendResult);
        });
  }
}
