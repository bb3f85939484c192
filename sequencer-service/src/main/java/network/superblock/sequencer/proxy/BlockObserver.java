package network.superblock.sequencer.proxy;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.opstack.OpJson;
import network.superblock.sequencer.proxy.ForkChoice.Job;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Implements the sequencer's dry-run mode, {@code observe}. For each block it builds a test block
 * as for a vote, and compares it with the execution client's own block, which op-node gets
 * unchanged. op-node waits for neither step.
 *
 * <p>The test block has no mempool transactions, because fetching them would end op-node's block
 * build early and so change the real block.
 */
final class BlockObserver implements OpNodeHandler, AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(BlockObserver.class);
  private static final int DIFFERENCES_KEPT = 20;

  /**
   * Observe mode builds no test block if the real one is due this soon, because op-node is then
   * catching up and must not be slowed.
   */
  private static final Duration TOO_SOON = Duration.ofMillis(500);

  /** Payload fields that depend only on the attributes and the parent, not on transactions. */
  private static final List<String> FIXED =
      List.of(
          "parentHash",
          "blockNumber",
          "timestamp",
          "feeRecipient",
          "prevRandao",
          "gasLimit",
          "baseFeePerGas",
          "extraData");

  private final EngineProxy proxy;
  private final BlockTranslator blocks;
  private final InstantSource clock;
  private final Counter exportedSame;
  private final Counter exportedDifferent;
  private final NewestTask thread = new NewestTask("block-observer");
  private final Timer trialTime = EngineMeters.lastingTimer();
  private final AtomicReference<Optional<Job>> newest = new AtomicReference<>(Optional.empty());
  private final OutageLog outage =
      new OutageLog(log, "trial blocks match the client's blocks again");
  private final Deque<ModeReport.Difference> differences = new ArrayDeque<>();
  private long seen;
  private long same;
  private long different;

  /** The result of the latest test build of a block. Confined to the observer's thread. */
  private Optional<Trial> trial = Optional.empty();

  private sealed interface Trial {
    Job job();

    record Executed(Job job, Payload payload) implements Trial {}

    record Failed(Job job, String reason) implements Trial {}
  }

  BlockObserver(
      EngineProxy proxy, BlockTranslator blocks, MeterRegistry meters, InstantSource clock) {
    this.proxy = proxy;
    this.blocks = blocks;
    this.clock = clock;
    this.exportedSame = meters.counter("superblock.sequencer.observed", "block", "same");
    this.exportedDifferent = meters.counter("superblock.sequencer.observed", "block", "different");
  }

  @Override
  public void forkChosen() {
    var job = proxy.forkChoice().flatMap(ForkChoice::job);
    if (!job.equals(newest.getAndSet(job))) {
      job.filter(it -> !it.isClosed() && it.timestamp().isAfter(clock.instant().plus(TOO_SOON)))
          .ifPresent(it -> thread.run(() -> trial = tried(it)));
    }
  }

  @Override
  public EngineResponse getPayload(
      EngineCall call, Optional<Job> job, Supplier<EngineResponse> forward) {
    var response = forward.get();
    synchronized (this) {
      seen++;
    }
    job.ifPresent(it -> thread.run(() -> compare(it, response.parseResult())));
    return response;
  }

  synchronized ModeReport.Observed report() {
    return new ModeReport.Observed(
        same,
        different,
        seen - same - different,
        EngineMeters.times("trial", trialTime),
        List.copyOf(differences));
  }

  private Optional<Trial> tried(Job job) {
    var start = System.nanoTime();
    try {
      var payload = blocks.trial(job);
      trialTime.record(Duration.ofNanos(System.nanoTime() - start));
      return Optional.of(new Trial.Executed(job, payload));
    } catch (RuntimeException e) {
      return Optional.of(job).equals(newest.get())
          ? Optional.of(new Trial.Failed(job, Failures.describe(e)))
          : Optional.empty();
    }
  }

  private void compare(Job job, JsonNode own) {
    var done = trial.filter(it -> it.job().equals(job));
    trial = Optional.empty();
    if (done.isPresent() && own.isObject()) {
      var hash = own.at("/executionPayload/blockHash").asString("");
      count(
          differenceOf(done.get(), own)
              .map(it -> new ModeReport.Difference(job.timestamp(), hash, it)));
    }
  }

  private Optional<String> differenceOf(Trial done, JsonNode own) {
    try {
      return switch (done) {
        case Trial.Failed(_, var reason) -> Optional.of("its trial has failed: " + reason);
        case Trial.Executed _ when blocks.clientsBlock(own).holdsCoordinatorCall() ->
            Optional.of("it holds a transaction of the coordinator, which would be left out");
        case Trial.Executed _ when blocks.clientsBlock(own).holdsLeg() ->
            Optional.of(
                "it holds a transaction with the binding of an xT, which would be left out");
        case Trial.Executed(_, var payload) -> differenceOf(OpJson.envelope(payload), own);
      };
    } catch (RuntimeException e) {
      return Optional.of("the sequencer cannot read it: " + Failures.describe(e));
    }
  }

  /** Describes the first difference between our test block and the execution client's block. */
  static Optional<String> differenceOf(JsonNode trial, JsonNode own) {
    var ours = trial.path("executionPayload");
    var theirs = own.path("executionPayload");
    var all = theirs.propertyNames().stream().filter(name -> !theirs.path(name).isNull()).toList();
    var hasPool = theirs.path("transactions").size() > ours.path("transactions").size();
    // Check that our codec round-trips the execution client's payload, as blocks with xTs need.
    var copy = OpJson.envelope(OpJson.payload(own)).path("executionPayload");
    return firstDifference(all, copy, theirs)
        .map(field -> "the sequencer would forward a different " + field)
        .or(() ->
            firstDifference(hasPool ? FIXED : all, ours, theirs)
                .map(field -> "its trial has a different " + field));
  }

  private static Optional<String> firstDifference(List<String> fields, JsonNode a, JsonNode b) {
    return fields.stream().filter(field -> !a.path(field).equals(b.path(field))).findFirst();
  }

  private synchronized void count(Optional<ModeReport.Difference> difference) {
    if (difference.isEmpty()) {
      same++;
      exportedSame.increment();
      outage.worked();
      return;
    }
    different++;
    exportedDifferent.increment();
    outage.failed("a block would have differed: " + difference.get().detail());
    differences.addFirst(difference.get());
    if (differences.size() > DIFFERENCES_KEPT) {
      differences.removeLast();
    }
  }

  @Override
  public void close() {
    thread.close();
  }
}
