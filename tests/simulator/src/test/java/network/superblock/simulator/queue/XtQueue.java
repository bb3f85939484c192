package network.superblock.simulator.queue;

import static java.util.Objects.requireNonNull;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.CallerName;
import network.superblock.protocol.queue.XtTraffic;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.kafka.Partition;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Topics;
import network.superblock.xtqueue.admission.Overload;
import network.superblock.xtqueue.domain.mempool.Reputation;
import network.superblock.xtqueue.domain.mempool.ReputationBook;
import network.superblock.xtqueue.domain.scheduler.OfferRules;
import network.superblock.xtqueue.domain.scheduler.OfferScheduler;
import network.superblock.xtqueue.domain.scheduler.PlanningTask;
import network.superblock.xtqueue.domain.scheduler.planning.BundlePlanner;
import network.superblock.xtqueue.domain.status.RecordBatch;
import network.superblock.xtqueue.domain.status.XtStatus;

/**
 * Connects the shipped applier and {@link OfferScheduler} to the simulated topics and planning
 * nodes, and to a store in memory. The store and the positions in the topics outlive the queue's
 * processes.
 */
public final class XtQueue {

  private static final int TICK_MILLIS = 1_000;

  private final Topics topics;
  private final OfferRules offerRules;
  private final Function<ChainId, PlanningNode> nodes;
  private final UnaryOperator<Bundle> forgery;
  private final MemoryQueueStore store = new MemoryQueueStore();
  private final Map<Partition<?>, Long> positions = new HashMap<>();
  private LeaderFilter filter = LeaderFilter.atStart();
  private Optional<Leader> leader = Optional.empty();

  /** Each planned bundle passes {@code forgery} on its way to the topic. */
  public XtQueue(
      Topics topics,
      OfferRules offerRules,
      Function<ChainId, PlanningNode> nodes,
      UnaryOperator<Bundle> forgery) {
    this.topics = topics;
    this.offerRules = offerRules;
    this.nodes = nodes;
    this.forgery = forgery;
  }

  /** Lets a new process take the store over, which deposes the one before. */
  public void startIn(RunningProcess process) {
    var next = new Leader(process);
    leader = Optional.of(next);
    next.start();
  }

  /** Gives signers the reputation that they earned before this history. Call it before any xT. */
  public void grant(Map<ReputationBook.Key, Reputation> earned) {
    store.grant(earned);
  }

  /** Records that a user has prepared the xT, and that the simulation found these messages. */
  public void prepare(XtId xt, List<MailboxMessage> messages) {
    store.prepare(xt, messages);
  }

  /** Makes every xT enter as if its signers had unlimited reputation. */
  public void trustAllSigners() {
    store.trustAllSigners();
  }

  /** Takes a user's request; a known one changes nothing. */
  public void submit(
      XtRequest xt, List<Address> signers, CallerName caller, int tip, Duration expiresIn) {
    var now = leader().process.now();
    store.admit(xt, signers, caller, BigInteger.valueOf(tip), now, now.plus(expiresIn));
    leader().storeChanged();
  }

  /** Returns the snapshot by which the queue accepts or refuses quotes and signed xTs now. */
  public Overload overload() {
    var now = leader().process.now();
    return new Overload(now, leader().offers.chains(), leader().offers.backlogs(now));
  }

  /** A user wants the xT back. */
  public void cancel(XtId id) {
    store.cancel(id, leader().process.now());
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
    private final OfferScheduler offers = new OfferScheduler(offerRules, store, store.openSlot());
    private Optional<Instant> wakeAt = Optional.empty();

    Leader(RunningProcess process) {
      this.process = process;
    }

    void start() {
      read(topics.slot(), this::applyIfAccepted);
      for (var verdicts : topics.verdicts().all()) {
        read(verdicts, this::apply);
      }
      read(topics.settlement(), this::apply);
      tick();
    }

    void storeChanged() {
      process.run(() -> step(this::refill));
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
        refill();
        process.after(TICK_MILLIS, this::tick);
      });
    }

    /** The store refuses the writes of a deposed leader, so such a leader does nothing. */
    private void step(Runnable work) {
      if (!equals(leader())) {
        return;
      }
      work.run();
      var messages = offers.advance(process.now()).stream().map(this::forged).toList();
      if (!messages.isEmpty()) {
        topics.xts().send(process, messages, () -> step(offers::writeFailed));
      }
      offers.takeTasks().forEach(task -> process.after(0, () -> run(task)));
      if (!offers.wakeAt().equals(wakeAt)) {
        wakeAt = offers.wakeAt();
        wakeAt.ifPresent(this::wakeAt);
      }
    }

    private void refill() {
      offers.refill(XtTraffic.OPEN, process.now());
    }

    private ProtocolMessage forged(ProtocolMessage message) {
      return message instanceof XtOffer(var earliest, var bundle)
          ? new XtOffer(earliest, forgery.apply(bundle))
          : message;
    }

    /** The virtual clock counts whole milliseconds, so this rounds up. */
    private void wakeAt(Instant instant) {
      process.at(
          instant.plusNanos(999_999),
          () -> {
            if (wakeAt.equals(Optional.of(instant))) {
              wakeAt = Optional.empty();
              step(() -> {});
            }
          });
    }

    private void run(PlanningTask task) {
      switch (task) {
        case PlanningTask.Announce(var chain) ->
            nodes
                .apply(chain)
                .announce(
                    process,
                    orFail(
                        task,
                        chain,
                        it ->
                            step(() ->
                                offers.announced(
                                    chain, it.block(), it.respondedAt(), process.now()))));
        case PlanningTask.Plan(var planner) ->
            planner
                .next(process.now())
                .ifPresentOrElse(round -> run(task, planner, round), () -> finish(task));
        case PlanningTask.SoloSimulation solo ->
            solo.planner().next().ifPresentOrElse(round -> run(solo, round), () -> finish(task));
      }
    }

    private void run(PlanningTask task, BundlePlanner planner, BundleRound round) {
      Consumer<PlanningNode.RoundResponse> goOn =
          response -> {
            switch (response) {
              case PlanningNode.RoundResponse.Ran(var legs) -> planner.recordResults(round, legs);
              case PlanningNode.RoundResponse.Refused _ -> planner.refused(round);
            }
            run(task);
          };
      nodes.apply(round.chain()).run(process, round, orFail(task, round.chain(), goOn));
    }

    private void run(PlanningTask.SoloSimulation task, Round round) {
      var chain = round.chain();
      Consumer<SimulatedLeg> goOn =
          response -> {
            task.planner().recordResult(round, response);
            run(task);
          };
      var block = requireNonNull(task.blocks().get(chain));
      nodes.apply(chain).run(process, task.xt(), round, block, orFail(task, chain, goOn));
    }

    private <T> Consumer<Optional<T>> orFail(PlanningTask task, ChainId chain, Consumer<T> goOn) {
      Runnable fail = () -> end(task, () -> offers.failed(task, Optional.of(chain), process.now()));
      return response -> response.ifPresentOrElse(goOn, fail);
    }

    private void finish(PlanningTask task) {
      end(task, () -> offers.finished(task, process.now()));
    }

    private void end(PlanningTask task, Runnable report) {
      step(() -> {
        report.run();
        if (task instanceof PlanningTask.SoloSimulation) {
          refill();
        }
      });
    }

    private void applyIfAccepted(Published entry, Instant at) {
      var reading = filter.read(entry.writer(), entry.record());
      filter = reading.next();
      if (reading instanceof Reading.Accepted(var _, var record)) {
        apply(record, at);
      }
    }

    private void apply(ProtocolMessage message, Instant at) {
      var batch = new RecordBatch();
      batch.add(message, at);
      if (!batch.isEmpty()) {
        var records =
            message instanceof SlotRecord record ? List.of(record) : List.<SlotRecord>of();
        offers.applied(records, store.update(message, at), process.now());
        refill();
      }
    }
  }
}
