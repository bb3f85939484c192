package network.superblock.sequencer;

import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.protocol.sequencer.BlockClock;
import network.superblock.protocol.sequencer.ClientAnswer.HeadIs;
import network.superblock.protocol.sequencer.Sequencer;
import network.superblock.protocol.sequencer.SequencerAlert;
import network.superblock.protocol.sequencer.SequencerInput;
import network.superblock.protocol.sequencer.SequencerRules;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.ClientThreads;
import network.superblock.sequencer.building.TrialRunner;
import network.superblock.sequencer.kafka.SequencerInputReader;
import network.superblock.sequencer.kafka.SequencerWriter;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Phases;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.Threads;
import network.superblock.service.lifecycle.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Runs the sequencer. It starts as soon as the execution client answers, and builds blocks even
 * while Kafka is away.
 */
@Component
final class SequencerLoopLifecycle implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(SequencerLoopLifecycle.class);
  private static final InboxOptions INBOX =
      new InboxOptions("sequencer", /* capacity= */ 8192, /* maxBatch= */ 256);

  private final SequencerRules rules;
  private final BlockClock blockClock;
  private final BlockBuilder builder;
  private final TrialRunner trials;
  private final TopicClients topics;
  private final BlockPreconfirmer preconfirmer;
  private final InstantSource clock;
  private final ServiceStop serviceStop;
  private final SequencerMonitor monitor;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private @Nullable Thread starter;

  SequencerLoopLifecycle(
      SequencerRules rules,
      BlockClock blockClock,
      BlockBuilder builder,
      TrialRunner trials,
      TopicClients topics,
      BlockPreconfirmer preconfirmer,
      InstantSource clock,
      ServiceStop serviceStop,
      SequencerMonitor monitor) {
    this.rules = rules;
    this.blockClock = blockClock;
    this.builder = builder;
    this.trials = trials;
    this.topics = topics;
    this.preconfirmer = preconfirmer;
    this.clock = clock;
    this.serviceStop = serviceStop;
    this.monitor = monitor;
  }

  @Override
  public synchronized void start() {
    if (isRunning()) {
      return;
    }
    starter = Thread.ofVirtual().name("sequencer-start").start(this::begin);
  }

  @Override
  public void stop() {
    Thread starting;
    synchronized (this) {
      starting = starter;
      starter = null;
    }
    if (starting == null) {
      return;
    }
    Threads.stop(starting);
    for (var resource : open) {
      close(resource);
    }
    open.clear();
  }

  @Override
  public synchronized boolean isRunning() {
    return starter != null;
  }

  @Override
  public int getPhase() {
    return Phases.SERVICE_TASKS;
  }

  private void begin() {
    try {
      var head = head();
      log.info("the execution client's head is block {}", head.head());
      var outbox = opened(new SequencerWriter(topics));
      var loop = new CompletableFuture<SequencerLoop>();
      var inbox = Inbox.<SequencerInput>start(INBOX, clock, batch -> loop.join().accept(batch));
      inbox
          .ended()
          .thenAccept(failure ->
              failure.ifPresent(
                  cause -> serviceStop.because("The sequencer could not go on", cause)));
      var client =
          opened(
              new ClientThreads(
                  builder,
                  trials,
                  rules.buildsAhead(),
                  (number, answer) ->
                      inbox.at(
                          clock.instant(), new SequencerInput.ClientAnswered(number, answer))));
      // The inbox closes before the other two, because its last step still uses them.
      opened(inbox);
      var sequencer = new Sequencer(rules, head.head(), head.timestamp());
      var made =
          new SequencerLoop(
              sequencer, blockClock, inbox, client::give, outbox, clock, monitor, serviceStop);
      loop.complete(made);
      made.plan(head.head(), head.timestamp(), clock.instant());
      opened(new SequencerInputReader(topics, rules, inbox, preconfirmer, clock));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      serviceStop.because("The sequencer could not start", e);
    }
  }

  private HeadIs head() throws InterruptedException {
    return BackOff.DEFAULT.retry(
        "asking the execution client",
        () -> {
          try {
            return builder.head();
          } catch (UnavailableException e) {
            var reason = String.valueOf(e.getMessage());
            monitor.waiting(reason);
            // Each attempt raises the alarm, so the alert lasts until a person has acted.
            if (e instanceof WrongClientException) {
              monitor.alarmed(new SequencerAlert.ClientFailed(reason), clock.instant());
            }
            throw e;
          }
        });
  }

  /** Registers a resource. Resources close in reverse order. */
  private <T extends AutoCloseable> T opened(T resource) {
    open.push(resource);
    return resource;
  }

  private static void close(AutoCloseable resource) {
    try {
      resource.close();
    } catch (Exception e) {
      log.warn("{} did not close in good order", resource.getClass().getSimpleName(), e);
    }
  }
}
