package network.superblock.simulator.queue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.superblock.ethereum.Address;
import network.superblock.protocol.XtId;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.queue.OfferPlanner;
import network.superblock.protocol.queue.OfferRules;
import network.superblock.protocol.queue.RecordBatch;
import network.superblock.protocol.queue.XtStatus;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.kafka.Partition;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Topics;

/**
 * Connects the shipped fold and {@link OfferPlanner} to the simulated topics and to a store in
 * memory. The store and the positions in the topics outlive the queue's processes.
 */
public final class XtQueue {

  private static final int TICK_MILLIS = 1_000;
  private static final int SIMULATION_MILLIS = 20;

  private final Topics topics;
  private final OfferRules offerRules;
  private final MemoryQueueStore store = new MemoryQueueStore();
  private final Map<Partition<?>, Long> positions = new HashMap<>();
  private LeaderFilter filter = LeaderFilter.atStart();
  // By default every xT passes, so that bad xTs of all kinds reach the publisher.
  private Function<XtRequest, Optional<Decision.AbortReason>> simulation = _ -> Optional.empty();
  private Optional<Leader> leader = Optional.empty();

  public XtQueue(Topics topics, OfferRules offerRules) {
    this.topics = topics;
    this.offerRules = offerRules;
  }

  /** Lets a new process take the store over, which deposes the one before. */
  public void startIn(RunningProcess process) {
    var next = new Leader(process);
    leader = Optional.of(next);
    next.start();
  }

  /** Makes every xT enter as if its signers had a long history. */
  public void trustAllSigners() {
    store.trustAllSigners();
  }

  /** Sets what the simulation before an offer finds wrong with an xT. */
  public void simulateWith(Function<XtRequest, Optional<Decision.AbortReason>> next) {
    simulation = next;
  }

  /** Takes a user's request; a known one changes nothing. */
  public void submit(XtRequest xt, List<Address> signers, int tip, Duration expiresIn) {
    var now = leader().process.now();
    store.admit(xt, signers, BigInteger.valueOf(tip), now, now.plus(expiresIn));
    leader().storeChanged();
  }

  /** A user wants the xT back. */
  public void withdraw(XtId id) {
    store.withdraw(id, leader().process.now());
    leader().storeChanged();
  }

  /** Returns the status of each xT that was ever submitted. */
  public Map<XtId, XtStatus> statuses() {
    return store.statuses();
  }

  private Leader leader() {
    return leader.orElseThrow(() -> new IllegalStateException("the queue was never started"));
  }

  /** What one process has in memory. */
  private final class Leader {

    private final RunningProcess process;
    private final OfferPlanner offers = new OfferPlanner(offerRules, store);

    Leader(RunningProcess process) {
      this.process = process;
    }

    void start() {
      read(topics.slot(), this::foldIfAccepted);
      for (var verdicts : topics.verdicts().all()) {
        read(verdicts, this::fold);
      }
      read(topics.settlement(), this::fold);
      tick();
    }

    void storeChanged() {
      process.run(() -> step(() -> {}));
    }

    private <T> void read(Partition<T> partition, BiConsumer<T, Instant> receiver) {
      partition.read(
          process,
          positions.getOrDefault(partition, 0L),
          (offset, value) ->
              step(() -> {
                positions.put(partition, offset + 1);
                receiver.accept(value, partition.timeOf(offset));
              }));
    }

    private void tick() {
      step(() -> {
        store.expire(process.now());
        process.after(TICK_MILLIS, this::tick);
      });
    }

    /** The store refuses the writes of a deposed leader, so such a leader does nothing. */
    private void step(Runnable work) {
      if (!equals(leader())) {
        return;
      }
      work.run();
      for (var message : offers.due(store.openSlot(), XtTraffic.OPEN, process.now())) {
        topics.xts().send(process, message);
      }
      for (var xt : offers.takeSimulations()) {
        var failure = simulation.apply(store.request(xt));
        process.after(
            SIMULATION_MILLIS, () -> step(() -> offers.simulated(xt, failure, process.now())));
      }
    }

    private void foldIfAccepted(Published entry, Instant at) {
      var reading = filter.read(entry.writer(), entry.record());
      filter = reading.next();
      if (reading instanceof Reading.Accepted(var _, var record)) {
        fold(record, at);
      }
    }

    private void fold(ProtocolMessage message, Instant at) {
      var batch = new RecordBatch();
      batch.add(message, at);
      if (!batch.isEmpty()) {
        offers.folded(store.fold(batch, process.now()));
      }
    }
  }
}
