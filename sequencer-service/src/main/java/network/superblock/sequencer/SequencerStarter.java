package network.superblock.sequencer;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import network.superblock.clients.execution.ExecutionClient;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.sequencer.building.BlockBuilder;
import network.superblock.sequencer.building.ClientThreads;
import network.superblock.sequencer.building.ExclusiveClient;
import network.superblock.sequencer.building.HeadSigner;
import network.superblock.sequencer.building.JournaledCommands;
import network.superblock.sequencer.building.TrialRunner;
import network.superblock.sequencer.disk.BlockJournalFiles;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.sequencer.disk.DataDirectoryLock;
import network.superblock.sequencer.disk.RecentHeadsFile;
import network.superblock.sequencer.disk.TerminationNoteFile;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.JournalEntry;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerInput;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.client.CommandResponse.HeadIs;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.sequencer.domain.standalone.OwnHeads;
import network.superblock.sequencer.kafka.RegisteredSignatures;
import network.superblock.sequencer.kafka.SequencerInputReader;
import network.superblock.sequencer.kafka.SequencerWriter;
import network.superblock.sequencer.partners.PartnerClient;
import network.superblock.sequencer.partners.PartnerRequests;
import network.superblock.sequencer.status.SequencerMonitor;
import network.superblock.service.inbox.Inbox;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.lifecycle.BackOff;
import network.superblock.service.lifecycle.Threads;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Starts or restarts the sequencer as soon as the execution client responds, even if Kafka is down.
 * A standalone sequencer first waits for its predecessor to stop. A restart discards all in-memory
 * state.
 */
@Component
public final class SequencerStarter {

  private static final Logger log = LoggerFactory.getLogger(SequencerStarter.class);
  private static final InboxOptions INBOX =
      new InboxOptions("sequencer", /* capacity= */ 8192, /* maxBatch= */ 256);
  private static final Duration LOCK_INTERVAL = Duration.ofMillis(100);

  private final SequencerRules rules;
  private final RegisteredSignatures signatures;
  private final ExecutionClient client;
  private final BlockBuilder builder;
  private final TrialRunner trials;
  private final TopicClients topics;
  private final HeadSigner heads;
  private final DataDirectory data;
  private final BlockJournalFiles journal;
  private final BlockPreconfirmer preconfirmer;
  private final PartnerClient partners;
  private final PartnerRequests requests;
  private final Duration blockTime;
  private final InstantSource clock;
  private final SequencerMonitor monitor;

  SequencerStarter(
      SequencerRules rules,
      RegisteredSignatures signatures,
      ExecutionClient client,
      BlockBuilder builder,
      TrialRunner trials,
      TopicClients topics,
      HeadSigner heads,
      DataDirectory data,
      BlockPreconfirmer preconfirmer,
      PartnerClient partners,
      PartnerRequests requests,
      BlockClock blockClock,
      InstantSource clock,
      SequencerMonitor monitor) {
    this.rules = rules;
    this.signatures = signatures;
    this.client = client;
    this.builder = builder;
    this.trials = trials;
    this.topics = topics;
    this.heads = heads;
    this.data = data;
    // A damaged file must fail the service's start. Each run reads the file again.
    var _ = new RecentHeadsFile(data);
    this.journal = new BlockJournalFiles(data);
    this.preconfirmer = preconfirmer;
    this.partners = partners;
    this.requests = requests;
    this.blockTime = blockClock.blockTime();
    this.clock = clock;
    this.monitor = monitor;
  }

  /** A handle to a started sequencer, which owns its threads and resources. */
  public static final class Run implements AutoCloseable {

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final Thread starter;
    private final CompletableFuture<SequencerLoop> loop = new CompletableFuture<>();
    private final Duration timeout;

    private Run(Consumer<Run> begin, Duration timeout) {
      this.timeout = timeout;
      this.starter = Thread.ofVirtual().name("sequencer-start").unstarted(() -> begin.accept(this));
    }

    /** Registers a resource. Resources close in reverse order. */
    private <T extends AutoCloseable> T opened(T resource) {
      open.push(resource);
      return resource;
    }

    /** Refuses new xTs, and waits a few seconds until all committed xTs are in accepted blocks. */
    public void drain() {
      if (loop.isDone() && !loop.join().drain(timeout)) {
        log.warn(
            "the sequencer is stopping although an xT may be outstanding; the next process includes it");
      }
    }

    /** Stops the sequencer and joins its threads. Must not be called from one of them. */
    @Override
    public void close() {
      Threads.stop(starter);
      while (!open.isEmpty()) {
        var resource = open.pop();
        try {
          resource.close();
        } catch (Exception e) {
          log.warn("{} did not close cleanly", resource.getClass().getSimpleName(), e);
        }
      }
    }
  }

  /** Starts the sequencer in the background, and returns a handle to it at once. */
  public Run start(BlockSource source) {
    // Drain timeout: the decision timeout for a pending vote, plus one block to include its xT.
    var run = new Run(it -> begin(it, source), rules.schedule().scpTimer().plus(blockTime));
    run.starter.start();
    return run;
  }

  private void begin(Run run, BlockSource source) {
    try {
      if (rules.op().isEmpty()) {
        acquire(run.opened(new DataDirectoryLock(data)));
      }
      var recent = new RecentHeadsFile(data);
      var stored = journal.entries();
      var head = head();
      var sent = recent.stored();
      if (mayShareClient() && OwnHeads.isForeign(head.head(), stored)) {
        head = awaitStandstill(head);
        sent = sent.withUnknownVote();
      }
      log.info("the execution client's head is block {}", head.head());
      var outbox = run.opened(new SequencerWriter(topics, heads, recent));
      var loop = run.loop;
      var inbox = Inbox.<SequencerInput>start(INBOX, clock, batch -> loop.join().accept(batch));
      inbox
          .ended()
          .thenAccept(failure ->
              failure.ifPresent(cause -> source.failed("The sequencer could not go on", cause)));
      var threads =
          run.opened(
              new ClientThreads(
                  builder,
                  new JournaledCommands(builder, journal, exclusive(head, stored, source)),
                  trials,
                  rules.buildsAhead(),
                  (number, response) ->
                      inbox.at(
                          clock.instant(), new SequencerInput.ClientResponded(number, response))));
      // The event loop must close before the Kafka writer and execution client threads it uses.
      run.opened(inbox);
      var note = new TerminationNoteFile(data);
      var sequencer =
          new Sequencer(rules, head.head(), head.timestamp(), sent, stored, note.read());
      loop.complete(
          new SequencerLoop(
              sequencer,
              source,
              inbox,
              threads::submit,
              journal,
              outbox,
              note,
              partners,
              requests,
              clock,
              monitor));
      run.opened(requests.passTo(input -> inbox.at(clock.instant(), input)));
      source.begin(head, inbox::at);
      run.opened(new SequencerInputReader(topics, rules, signatures, inbox, preconfirmer, clock));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      source.failed("The sequencer could not start", e);
    }
  }

  private void acquire(DataDirectoryLock lock) throws InterruptedException {
    if (!lock.tryAcquire()) {
      standBy("another process is using " + data.path());
      do {
        Thread.sleep(LOCK_INTERVAL);
      } while (!lock.tryAcquire());
    }
  }

  /**
   * Returns whether a process with another disk could produce blocks on this client. op-node
   * chooses an OP rollup's producer, and anvil serves only the devnet.
   */
  private boolean mayShareClient() {
    return rules.op().isEmpty() && rules.buildsAhead();
  }

  /** Returns the client's head, once no process with another disk is moving it. */
  private HeadIs awaitStandstill(HeadIs first) throws InterruptedException {
    var head = first;
    while (true) {
      Thread.sleep(OwnHeads.standstill(blockTime));
      var next = head();
      if (next.equals(head)) {
        return head;
      }
      standBy("another process is adding blocks to the execution client");
      head = next;
    }
  }

  private void standBy(String reason) {
    log.warn("{}; this one starts when that one has stopped", reason);
    monitor.waiting(reason);
  }

  private Optional<ExclusiveClient> exclusive(
      HeadIs head, List<JournalEntry> stored, BlockSource source) {
    Consumer<Throwable> replaced =
        cause -> source.failed("The rollup has another sequencer", cause);
    return Optional.of(new ExclusiveClient(builder, new OwnHeads(head.head(), stored), replaced))
        .filter(_ -> mayShareClient());
  }

  /**
   * Throws if the client runs an OP Stack rollup. A standalone sequencer would build blocks in
   * parallel with op-node, and so fork a live rollup.
   */
  private void requireNoOpNode() {
    var code = client.read("eth_getCode", Deposit.L1_BLOCK.toString(), "latest");
    if (!code.asString().equals("0x")) {
      throw new WrongClientException(
          "the execution client runs an OP Stack rollup: set superblock.sequencer.op-stack.port,"
              + " as docs/rollups/op-stack.md says");
    }
  }

  private HeadIs head() throws InterruptedException {
    return BackOff.DEFAULT.retry(
        "asking the execution client",
        () -> {
          try {
            var head = builder.head();
            if (rules.op().isEmpty()) {
              requireNoOpNode();
            }
            return head;
          } catch (UnavailableException e) {
            var reason = String.valueOf(e.getMessage());
            monitor.waiting(reason);
            // Alert about an unsuitable execution client on every retry, so the alert stays active.
            if (e instanceof WrongClientException) {
              monitor.alarmed(new SequencerAlert.ClientFailed(reason), clock.instant());
            }
            throw e;
          }
        });
  }
}
