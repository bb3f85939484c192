package network.superblock.blockstore;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.blockstore.ChainArchive.Change;
import network.superblock.blockstore.ChainArchive.Checkpoint;
import network.superblock.blockstore.ChainArchive.Judgement;
import network.superblock.blockstore.ChainArchive.Settlement;
import network.superblock.blockstore.ChainArchive.Update;
import network.superblock.blockstore.StoreInput.Answered;
import network.superblock.blockstore.StoreInput.ReadingOn;
import network.superblock.blockstore.StoreInput.SlotRead;
import network.superblock.blockstore.StoreInput.Ticked;
import network.superblock.blockstore.StoreInput.TopicRead;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.Hash32;
import network.superblock.protocol.Step;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.ChainEffect;
import network.superblock.protocol.block.ChainEffect.Adopt;
import network.superblock.protocol.block.ChainEffect.Execute;
import network.superblock.protocol.block.ChainEffect.ReadOn;
import network.superblock.protocol.block.ChainEffect.Tell;
import network.superblock.protocol.block.ChainInput;
import network.superblock.protocol.block.ChainInput.ReadUpTo;
import network.superblock.protocol.block.ChainInput.Sent;
import network.superblock.protocol.block.ChainState;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.runtime.failpoint.Failpoints;
import network.superblock.runtime.lifecycle.BackOff;
import network.superblock.runtime.lifecycle.Outage;
import network.superblock.runtime.lifecycle.Reason;
import network.superblock.runtime.postgres.LogPosition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Mono;

/**
 * What the one leading replica does: it judges every rollup's blocks, a batch of records at a time.
 * A verdict is stored before anybody is told, and with it all that came before. What tells nobody
 * anything need not be stored at once: the next leader reads it again. Confined to the inbox's
 * thread.
 */
final class BlockDriver {

  private static final Logger log = LoggerFactory.getLogger(BlockDriver.class);
  private static final int BLOCKS_PER_FORK_CHOICE = 16;
  private static final int VERDICTS_PER_TRANSACTION = 128;
  private static final Duration TICK = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);
  private static final BackOff BACK_OFF =
      new BackOff(Duration.ofMillis(100), Duration.ofSeconds(1));

  private final long epoch;
  private final ChainArchive archive;
  private final BlockTopics topics;
  private final VerifyingClients clients;
  private final Judges judges;
  private final BlockMetrics metrics;
  private final Duration retention;
  private final InstantSource clock;
  private final SortedMap<ChainId, ChainState> chains;
  private final SortedMap<ChainId, ChainState> stored;
  private final List<BlockVerdict> untold;
  private final List<Judgement> unstored = new ArrayList<>();
  private LogPosition position;
  private boolean isStoringDue;
  private boolean begun;
  private volatile boolean stopped;

  /** What an inbox does with what is due later. */
  interface Later {
    void at(Instant due, StoreInput input);
  }

  BlockDriver(
      Checkpoint takeover,
      ChainArchive archive,
      BlockTopics topics,
      VerifyingClients clients,
      Judges judges,
      BlockMetrics metrics,
      Duration retention,
      InstantSource clock) {
    this.epoch = takeover.epoch();
    this.position = takeover.position();
    this.chains = new TreeMap<>(takeover.chains());
    this.stored = new TreeMap<>(takeover.chains());
    this.untold = takeover.untold();
    this.archive = archive;
    this.topics = topics;
    this.clients = clients;
    this.judges = judges;
    this.metrics = metrics;
    this.retention = retention;
    this.clock = clock;
  }

  /** Goes on with what the last leader left. */
  private void begin(Later later) throws InterruptedException {
    begun = true;
    tell(untold, List.of());
    var steps =
        chains.entrySet().stream()
            .map(chain ->
                new ChainStep(
                    chain.getValue(),
                    List.of(),
                    judges.of(chain.getKey()).resume(chain.getValue())))
            .toList();
    finish(steps, position, List.of(), List.of(), later);
  }

  /**
   * Takes what came in.
   *
   * @param later is given what comes in by itself
   */
  void accept(List<StoreInput> batch, BlockTopics.Reading reading, Later later)
      throws InterruptedException {
    if (!begun) begin(later);
    var read = new BatchReading(position, chains.keySet(), clock.instant());
    for (var input : batch)
      switch (input) {
        case SlotRead(var entry) -> read.slot(entry);
        case TopicRead(var record) -> read.topic(record);
        case Answered(var chain, var answer) -> read.of(chain, answer);
        case ReadingOn waits -> {
          // What was read by now lies in the inbox in front of the answer.
          if (reading.hasRead(waits.end()))
            later.at(
                clock.instant(),
                new Answered(waits.record().chain(), new ReadUpTo(waits.record())));
          else later.at(clock.instant().plus(BETWEEN_LOOKS), waits);
        }
        case Ticked tick -> {
          if (retention.isPositive()) {
            var pruned = patiently(() -> archive.prune(clock.instant().minus(retention)));
            metrics.pruned(pruned.orElse(0L));
          }
          isStoringDue = true;
          later.at(clock.instant().plus(TICK), tick);
        }
      }
    // A rollup's blocks take milliseconds to check, and one rollup has nothing to do with another.
    var steps = read.inputs().entrySet().parallelStream().map(this::step).toList();
    finish(steps, read.position(), read.settlements(), read.requests(), later);
  }

  /** Waits for nothing any more: what is not done is done by the next leader. */
  void stop() {
    stopped = true;
  }

  private record ChainStep(
      ChainState before, List<ChainInput> inputs, Step<ChainState, ChainEffect> step) {}

  private ChainStep step(Map.Entry<ChainId, List<ChainInput>> inputs) {
    var chain = inputs.getKey();
    var judge = judges.of(chain);
    var before = chains.getOrDefault(chain, ChainState.unknown(chain));
    var step = Step.<ChainState, ChainEffect>to(before);
    for (var input : inputs.getValue()) step = step.then(state -> judge.on(state, input));
    return new ChainStep(before, inputs.getValue(), step);
  }

  private void finish(
      List<ChainStep> steps,
      LogPosition after,
      List<Settlement> settlements,
      List<BlockRequest> requests,
      Later later)
      throws InterruptedException {

    var repeated = new ArrayList<BlockVerdict>();
    for (var each : steps) {
      chains.put(each.before().chain(), each.step().state());
      for (var effect : each.step().effects())
        if (effect instanceof Tell(var block, var verdict)) {
          var earlier = acceptedBefore(verdict);
          if (earlier.isPresent()) repeated.add(earlier.get());
          else unstored.add(new Judgement(block, verdict));
        }
    }
    // The verifying clients work while the verdicts are stored. Their answers wait in the inbox.
    for (var each : steps)
      for (var effect : each.step().effects()) carryOut(each.before().chain(), effect, later);
    position = after;
    steps.forEach(this::measure);
    if (repeated.isEmpty() && requests.isEmpty() && settlements.isEmpty() && mayGather()) return;
    var judgements = List.copyOf(unstored);
    unstored.clear();
    if (isStoringDue || !judgements.isEmpty() || !settlements.isEmpty())
      store(judgements, settlements);
    if (!judgements.isEmpty()) Failpoints.reach("block-store.verdict-recorded");
    for (var judgement : judgements) report(judgement);
    var verdicts = judgements.stream().map(Judgement::verdict).toList();
    tell(verdicts, Stream.concat(repeated.stream(), found(requests).stream()).toList());
    if (!judgements.isEmpty()) Failpoints.reach("block-store.verdict-told");
  }

  /**
   * Whether the verdicts may wait for more. After an outage a verifying client answers block by
   * block, and a transaction for each answer would make catching up slow. If the client falls
   * silent, the next tick stores them.
   */
  private boolean mayGather() {
    return !isStoringDue
        && unstored.size() < VERDICTS_PER_TRANSACTION
        && unstored.stream()
            .allMatch(
                each -> each.verdict() instanceof Accepted && isCatchingUp(each.block().chain()));
  }

  private boolean isCatchingUp(ChainId chain) {
    return chains.get(chain) instanceof ChainState.Executing(_, ChainInput.BlockSent _, _);
  }

  private void store(List<Judgement> judgements, List<Settlement> settlements)
      throws InterruptedException {
    var changes = new ArrayList<Change>();
    chains.forEach((chain, state) -> {
      var before = stored.getOrDefault(chain, ChainState.unknown(chain));
      if (!state.equals(before)) changes.add(new Change(before, state));
    });
    var update = new Update(position, changes, judgements, settlements, clock.instant());
    var _ = patiently(() -> archive.save(epoch, update));
    stored.putAll(chains);
    isStoringDue = false;
  }

  /** How long each verdict took, from the reading of the block. */
  private void measure(ChainStep step) {
    var readAt = new HashMap<Hash32, Instant>();
    for (var sent : step.before().waiting()) readAt.put(sent.block().hash(), sent.at());
    for (var input : step.inputs())
      if (input instanceof Sent sent) readAt.putIfAbsent(sent.block().hash(), sent.at());
    for (var effect : step.step().effects())
      if (effect instanceof Tell(var block, _) && readAt.containsKey(block.hash()))
        metrics.told(readAt.get(block.hash()));
  }

  /** A block that comes again after it was accepted is no second one at its height. */
  private Optional<BlockVerdict> acceptedBefore(BlockVerdict verdict) throws InterruptedException {
    if (!(verdict instanceof Rejected rejected)
        || !rejected.reason().equals(BlockFault.HEIGHT_TAKEN.label())) return Optional.empty();
    for (var earlier : unstored)
      if (earlier.verdict() instanceof Accepted accepted
          && accepted.chain().equals(rejected.chain())
          && accepted.hash().equals(rejected.hash())) return Optional.of(accepted);
    return patiently(() -> archive.acceptanceOf(rejected.chain(), rejected.hash()));
  }

  private List<L2Block> found(List<BlockRequest> requests) throws InterruptedException {
    var blocks = new ArrayList<L2Block>();
    for (var request : requests) {
      var found = patiently(() -> archive.find(request.chain(), request.block()));
      metrics.requested(found.isPresent());
      if (found.isEmpty()) log.warn("no stored block matches the request {}", request);
      found.ifPresent(blocks::add);
    }
    return blocks;
  }

  private void tell(List<BlockVerdict> verdicts, List<? extends ProtocolMessage> answers)
      throws InterruptedException {
    if (!verdicts.isEmpty() || !answers.isEmpty())
      patiently(() -> {
        topics.tell(Stream.concat(verdicts.stream(), answers.stream()).toList());
        return Mono.empty();
      });
  }

  private void carryOut(ChainId chain, ChainEffect effect, Later later)
      throws InterruptedException {

    switch (effect) {
      case Tell _ -> {}
      case Execute(var block) ->
          clients.execute(block, answer -> later.at(clock.instant(), new Answered(chain, answer)));
      case Adopt(var block) -> {
        // One fork choice adopts all earlier blocks too, so catching up needs only a few.
        if (!isCatchingUp(chain) || block.number().value() % BLOCKS_PER_FORK_CHOICE == 0)
          clients.adopt(block);
      }
      case ReadOn(var record) -> {
        var end = patiently(() -> Mono.fromCallable(() -> topics.endOf(chain))).orElseThrow();
        later.at(clock.instant(), new ReadingOn(record, end));
      }
    }
  }

  private void report(Judgement judgement) {
    var block = judgement.block();
    metrics.judged(judgement);
    switch (judgement.verdict()) {
      case Accepted accepted ->
          log.atLevel(accepted.xts().isEmpty() ? Level.DEBUG : Level.INFO)
              .log(
                  "chain {}: block {} accepted, with xTs {}",
                  block.chain(),
                  block.number(),
                  accepted.xts());
      case CandidateAccepted accepted ->
          log.info(
              "chain {}: candidate block {} for {} accepted",
              block.chain(),
              block.number(),
              accepted.instance());
      case Rejected rejected ->
          log.warn(
              "chain {}: block {} {} rejected, {}: {}",
              block.chain(),
              block.number(),
              block.hash(),
              rejected.reason(),
              rejected.detail());
    }
  }

  private interface Action<T> {
    Mono<T> get() throws InterruptedException;
  }

  private <T> Optional<T> patiently(Action<T> action) throws InterruptedException {
    for (var failures = 1; ; failures++) {
      try {
        return action.get().blockOptional();
      } catch (RuntimeException e) {
        if (!Outage.is(e) || stopped) throw e;
        if (failures == 1) log.warn("waiting, to try again: {}", Reason.of(e));
      }
      Thread.sleep(BACK_OFF.after(failures));
    }
  }
}
