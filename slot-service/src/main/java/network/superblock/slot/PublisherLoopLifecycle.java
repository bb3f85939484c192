package network.superblock.slot;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.superblock.messages.Sender;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.settings.NetworkProperties;
import network.superblock.slot.domain.ActiveRollupSource;
import network.superblock.slot.domain.Publisher;
import network.superblock.slot.kafka.KafkaPublisherInputs;
import network.superblock.slot.kafka.SlotLogReader;
import network.superblock.slot.kafka.SlotLogWriter;
import network.superblock.slot.status.RecentSlotReports;
import org.springframework.stereotype.Component;

/** Runs one replica of the publisher: its inbox, its readers and its loop. */
@Component
final class PublisherLoopLifecycle implements ServiceTask {

  private static final InboxOptions INBOX =
      new InboxOptions("slot", /* capacity= */ 8192, /* maxBatch= */ 1024);

  private final TopicClients clients;
  private final Supplier<Publisher> publishers;
  private final Duration appendTimeout;
  private final InstantSource clock;
  private final ServiceStop serviceStop;
  private final List<SlotObserver> observers;
  private Optional<RunningLoop> running = Optional.empty();

  private record RunningLoop(
      Inbox<SlotInput> inbox,
      SlotLogWriter journal,
      KafkaPublisherInputs inputs,
      SlotLogReader feed) {

    void stop() {
      inputs.close();
      feed.stop();
      inbox.close();
      journal.close();
    }
  }

  PublisherLoopLifecycle(
      TopicClients clients,
      NetworkProperties network,
      SlotProperties slot,
      Sender sender,
      ActiveRollupSource rollups,
      InstantSource clock,
      ServiceStop serviceStop,
      List<SlotObserver> observers) {
    var rules = slot.rules(network.schedule());
    this.clients = clients;
    this.publishers =
        () ->
            new Publisher(rules, slot.leadership(sender.name()), network.genesisLedger(), rollups);
    this.appendTimeout = slot.appendTimeout();
    this.clock = clock;
    this.serviceStop = serviceStop;
    this.observers = observers;
  }

  @Override
  public synchronized void start() {
    // A future breaks the circular dependency between the publisher's loop and its inbox. No input
    // arrives before both are constructed.
    var loop = new CompletableFuture<PublisherLoop>();
    var inbox = Inbox.<SlotInput>start(INBOX, clock, batch -> loop.join().accept(batch));
    var feed = new SlotLogReader(clients, inbox, RecentSlotReports.SLOTS_KEPT);
    var journal = new SlotLogWriter(clients, appendTimeout, feed::read);
    var inputs = new KafkaPublisherInputs(clients, inbox);
    var now = new RunningLoop(inbox, journal, inputs, feed);
    loop.complete(
        new PublisherLoop(publishers.get(), journal, inputs, inbox::at, clock, observers));
    inbox
        .ended()
        .thenAccept(failure ->
            failure.ifPresent(
                cause -> serviceStop.because("The publisher could not go on", cause)));
    try {
      inputs.follow();
      feed.start();
      running = Optional.of(now);
    } catch (RuntimeException e) {
      now.stop();
      throw e;
    }
  }

  @Override
  public synchronized void stop() {
    running.ifPresent(RunningLoop::stop);
    running = Optional.empty();
  }
}
