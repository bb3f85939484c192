package network.superblock.blockstore;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import network.superblock.blockstore.execution.VerifyingClients;
import network.superblock.blockstore.postgres.ChainAndBlockStore;
import network.superblock.blockstore.postgres.ChainChanges;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.Step;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.ChainEffect;
import network.superblock.protocol.block.ChainEffect.Adopt;
import network.superblock.protocol.block.ChainEffect.Execute;
import network.superblock.protocol.block.ChainEffect.PublishVerdict;
import network.superblock.protocol.block.ChainEffect.ReadToEnd;
import network.superblock.protocol.block.ChainInput;
import network.superblock.protocol.block.ChainInput.ReadUpTo;
import network.superblock.protocol.block.ChainInput.Sent;
import network.superblock.protocol.block.ChainState;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord.AdoptCandidate;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.inbox.InboxOptions;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.Receiver;
import network.superblock.service.kafka.SlotReceiver;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.LeaderLoop;
import network.superblock.service.postgres.TopicPositions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.context.annotation.Scope;
import org.springframework.stereotype.Component;

/**
 * Judges every rollup's blocks on the leading replica, a batch of records at a time. It stores a
 * verdict, and all state before it, before it sends the verdict. Other changes may stay unstored,
 * because the next leader reads their records again.
 */
@Component
@Scope("prototype")
final class BlockJudgingLoop extends LeaderLoop<BlockJudgingLoop.Input> {

  private static final Logger log = LoggerFactory.getLogger(BlockJudgingLoop.class);
  private static final int BLOCKS_PER_FORK_CHOICE = 16;
  private static final int VERDICTS_PER_TRANSACTION = 128;
  private static final Duration TICK = Duration.ofSeconds(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(20);

  sealed interface Input {}

  private record SlotRead(SlotEntry entry) implements Input {}

  private record TopicRead(ReceivedRecord record) implements Input {}

  /** The answer to an effect of a rollup's judge. */
  private record Answered(ChainId chain, ChainInput answer) implements Input {}

  /** The block store acts on the record once it has read the block topic up to {@code end}. */
  private record AwaitingTopicEnd(AdoptCandidate record, InputOffsets end) implements Input {}

  private record Ticked() implements Input {}

  private final ChainAndBlockStore store;
  private final TopicClients topics;
  private final TopicWriter verdictTopic;
  private final VerifyingClients clients;
  private final BlockJudgeFactory judges;
  private final BlockMetrics metrics;
  private final Duration retention;
  private final InstantSource clock;
  private final TopicPositions.Lease lease;
  private final SortedMap<ChainId, ChainState> chains;
  private final Map<ChainId, ChainState> stored;
  private final List<BlockWithVerdict> unstored = new ArrayList<>();
  private LogPosition position;
  private boolean isStoringDue;
  private boolean resumed;
  private volatile @Nullable TopicReader blockReader;

  BlockJudgingLoop(
      ChainAndBlockStore store,
      TopicClients topics,
      TopicWriter verdictTopic,
      VerifyingClients clients,
      BlockJudgeFactory judges,
      BlockMetrics metrics,
      BlockStoreProperties settings,
      InstantSource clock) {
    // The inbox is small because blocks may be large.
    super(new InboxOptions("blocks", /* capacity= */ 64, /* maxBatch= */ 64));
    this.store = store;
    this.topics = topics;
    this.verdictTopic = verdictTopic;
    this.clients = clients;
    this.judges = judges;
    this.metrics = metrics;
    this.retention = settings.retention();
    this.clock = clock;
    this.lease = store.takeOver();
    this.position = lease.position();
    this.stored = new HashMap<>(store.chains());
    this.chains = new TreeMap<>(stored);
  }

  /** The slot topic says what blocks must hold, so it is read to its end before any block. */
  @Override
  protected void open() {
    var slots =
        new SlotReceiver() {
          @Override
          public void receive(List<SlotEntry> entries) throws InterruptedException {
            for (var entry : entries) {
              inbox().put(new SlotRead(entry));
            }
          }

          @Override
          public void caughtUp() {
            readBlocks();
          }
        };
    onClose(topics.readSlots("slots", lease.position().slot(), slots)::close);
    inbox().at(clock.instant(), new Ticked());
  }

  private void readBlocks() {
    Receiver blocks =
        records -> {
          for (var record : records) {
            inbox().put(new TopicRead(record));
          }
        };
    var from = ReadFrom.offsets(lease.position().others());
    var reader = topics.read("blocks", Set.of(Topic.BLOCK, Topic.SUPERBLOCK), from, blocks);
    blockReader = reader;
    onClose(reader::close);
  }

  @Override
  protected void step(List<Input> inputs) throws InterruptedException {
    if (!resumed) {
      resume();
    }
    var batch = new InputRouter(position, chains.keySet(), clock.instant());
    for (var input : inputs) {
      switch (input) {
        case SlotRead(var entry) -> batch.slot(entry);
        case TopicRead(var record) -> batch.topic(record);
        case Answered(var chain, var answer) -> batch.of(chain, answer);
        // The records that were read by now are in the inbox ahead of the answer.
        case AwaitingTopicEnd(var record, var end) when hasRead(end) ->
            answer(record.chain(), new ReadUpTo(record));
        case AwaitingTopicEnd _ -> inbox().at(clock.instant().plus(BETWEEN_LOOKS), input);
        case Ticked _ -> {
          metrics.pruned(store.prune(retention, clock.instant()));
          isStoringDue = true;
          inbox().at(clock.instant().plus(TICK), input);
        }
      }
    }
    position = batch.position();
    // A block takes milliseconds to check, and rollups do not depend on each other.
    var steps = batch.inputs().entrySet().parallelStream().map(this::judge).toList();
    finish(steps, batch.settlements(), batch.requests());
  }

  /** Continues the work of the previous leader. */
  private void resume() throws InterruptedException {
    resumed = true;
    tell(store.untold());
    var steps = new ArrayList<ChainStep>();
    for (var state : chains.values()) {
      steps.add(new ChainStep(state, List.of(), judges.of(state.chain()).resume(state)));
    }
    finish(steps, List.of(), List.of());
  }

  private boolean hasRead(InputOffsets ends) {
    var reader = blockReader;
    if (reader == null) {
      return false;
    }
    var next = reader.next().next();
    return ends.next().entrySet().stream()
        .allMatch(end -> next.getOrDefault(end.getKey(), 0L) >= end.getValue());
  }

  private void answer(ChainId chain, ChainInput answer) {
    inbox().at(clock.instant(), new Answered(chain, answer));
  }

  private record ChainStep(
      ChainState before, List<ChainInput> inputs, Step<ChainState, ChainEffect> step) {}

  private ChainStep judge(Map.Entry<ChainId, List<ChainInput>> inputs) {
    var chain = inputs.getKey();
    var judge = judges.of(chain);
    var before = chains.getOrDefault(chain, ChainState.unknown(chain));
    var step = Step.<ChainState, ChainEffect>to(before);
    for (var input : inputs.getValue()) {
      step = step.then(state -> judge.on(state, input));
    }
    return new ChainStep(before, inputs.getValue(), step);
  }

  private void finish(
      List<ChainStep> steps, List<SettlementChange> settlements, List<BlockRequest> requests)
      throws InterruptedException {

    var repeated = new ArrayList<BlockVerdict>();
    for (var each : steps) {
      chains.put(each.before().chain(), each.step().state());
      for (var effect : each.step().effects()) {
        if (effect instanceof PublishVerdict(var block, var verdict)) {
          var earlier = acceptedBefore(verdict);
          if (earlier.isPresent()) {
            repeated.add(earlier.get());
          } else {
            unstored.add(new BlockWithVerdict(block, verdict));
          }
        }
      }
    }
    // The verifying clients work while the verdicts are stored. Their answers wait in the inbox.
    for (var each : steps) {
      for (var effect : each.step().effects()) {
        carryOut(each.before().chain(), effect);
      }
    }
    steps.forEach(this::measure);
    if (repeated.isEmpty() && requests.isEmpty() && settlements.isEmpty() && mayGather()) {
      return;
    }
    var judgements = List.copyOf(unstored);
    unstored.clear();
    if (isStoringDue || !judgements.isEmpty() || !settlements.isEmpty()) {
      store.save(
          lease,
          position,
          new ChainChanges(stored, chains.values()),
          judgements,
          settlements,
          clock.instant());
      stored.putAll(chains);
      isStoringDue = false;
    }
    if (!judgements.isEmpty()) {
      Failpoints.reach("block-store.verdict-recorded");
    }
    for (var judgement : judgements) {
      report(judgement);
    }
    var verdicts = judgements.stream().map(BlockWithVerdict::verdict).toList();
    tell(Stream.of(verdicts, repeated, found(requests)).flatMap(List::stream).toList());
    if (!judgements.isEmpty()) {
      Failpoints.reach("block-store.verdict-told");
    }
  }

  /**
   * Says whether to gather more verdicts before storing them. After an outage a verifying client
   * answers block by block, and one transaction for each would be slow. The next tick stores the
   * rest.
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

  /** Measures how long each verdict took, from the reading of the block. */
  private void measure(ChainStep step) {
    var readAt = new HashMap<Hash32, Instant>();
    for (var sent : step.before().waiting()) {
      readAt.put(sent.block().hash(), sent.at());
    }
    for (var input : step.inputs()) {
      if (input instanceof Sent sent) {
        readAt.putIfAbsent(sent.block().hash(), sent.at());
      }
    }
    for (var effect : step.step().effects()) {
      if (effect instanceof PublishVerdict(var block, _) && readAt.containsKey(block.hash())) {
        metrics.told(readAt.get(block.hash()));
      }
    }
  }

  /** A repeated block gets its earlier acceptance again, instead of a rejection. */
  private Optional<BlockVerdict> acceptedBefore(BlockVerdict verdict) {
    if (!(verdict instanceof Rejected rejected)
        || !rejected.reason().equals(BlockFault.HEIGHT_TAKEN.label())) {
      return Optional.empty();
    }
    for (var earlier : unstored) {
      if (earlier.verdict() instanceof Accepted accepted
          && accepted.chain().equals(rejected.chain())
          && accepted.hash().equals(rejected.hash())) {
        return Optional.of(accepted);
      }
    }
    return store.acceptanceOf(rejected.chain(), rejected.hash());
  }

  private List<L2Block> found(List<BlockRequest> requests) {
    var blocks = new ArrayList<L2Block>();
    for (var request : requests) {
      var found = store.find(request.chain(), request.block().hash());
      metrics.requested(found.isPresent());
      if (found.isEmpty()) {
        log.warn("no stored block matches the request {}", request);
      }
      found.ifPresent(blocks::add);
    }
    return blocks;
  }

  private void tell(List<? extends ProtocolMessage> messages) throws InterruptedException {
    if (messages.isEmpty()) {
      return;
    }
    var records =
        messages.stream().map(each -> OutgoingMessage.of(Topic.BLOCK_VERDICT, each)).toList();
    try {
      var _ = verdictTopic.append(records).get();
    } catch (ExecutionException e) {
      throw new UnavailableException("the verdict topic cannot be written", e);
    }
  }

  private void carryOut(ChainId chain, ChainEffect effect) {

    switch (effect) {
      case PublishVerdict _ -> {}
      case Execute(var block) -> clients.execute(block, result -> answer(chain, result));
      case Adopt(var block) -> {
        // One fork choice adopts all earlier blocks too, so catching up needs only a few.
        if (!isCatchingUp(chain) || block.number().value() % BLOCKS_PER_FORK_CHOICE == 0) {
          clients.adopt(block);
        }
      }
      case ReadToEnd(var record) ->
          inbox()
              .at(clock.instant(), new AwaitingTopicEnd(record, topics.ends(Set.of(Topic.BLOCK))));
    }
  }

  private void report(BlockWithVerdict judgement) {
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
}
