package network.superblock.simulator.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import network.superblock.blockstore.domain.ChainEffect;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.domain.ChainRules;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.ChainValidator;
import network.superblock.blockstore.domain.RollupAllowances;
import network.superblock.blockstore.domain.validation.BlockCheck;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Step;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.simulator.Dice;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutionTime;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Signed;
import network.superblock.simulator.kafka.Topics;

/**
 * Validates blocks, keeps them, and hands them out again. Its database outlives its processes and
 * holds its offset in each topic.
 */
public final class BlockStore {

  /** Longer than any block time: a candidate block is sent so long before its timestamp. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(3);

  /** What the database holds of one rollup. */
  private static final class Rollup {
    private final ChainValidator validation;
    private final StoredRewinds rewinds;
    private ChainState state;
    private long nextOffset;
    private final IdentityHashMap<L2Block, ProtocolMessage> received = new IdentityHashMap<>();
    private final Map<ProtocolMessage, BlockVerdict> verdicts = new HashMap<>();
    private final List<BlockVerdict> unsentVerdicts = new ArrayList<>();

    Rollup(ChainId chain, ChainRules rules, Blocks executed) {
      rewinds = new StoredRewinds(executed);
      validation = new ChainValidator(rules);
      state = ChainState.unknown(chain);
    }
  }

  /** The block topic is to be read to this end before {@code response} is given. */
  private record ReadingOn(ChainId chain, long end, ChainInput response) {}

  private final Topics topics;
  private final VerifyingClient verifyingClient;
  private final Map<ChainId, Rollup> rollups = new TreeMap<>();
  private final Map<Hash32, L2Block> blocks = new HashMap<>();
  private final List<ReadingOn> readingOn = new ArrayList<>();
  private final RollupAllowances requests = RollupAllowances.forRequests();
  private LeaderFilter filter = LeaderFilter.atStart();
  private long nextOffset;
  private Optional<RunningProcess> process = Optional.empty();

  /**
   * A store that has read nothing.
   *
   * @param verified the rollups that have a verifying client
   */
  public BlockStore(
      Topics topics,
      List<ChainId> chains,
      SortedSet<ChainId> verified,
      Predicate<ChainId> isOpStack,
      BlockCheck check,
      Blocks executed,
      Dice dice) {
    this.topics = topics;
    this.verifyingClient = new VerifyingClient(executed, dice);
    for (var chain : chains) {
      var checkedBy = verified.contains(chain) ? CheckedBy.VERIFYING_CLIENT : CheckedBy.EVIDENCE;
      var kind = isOpStack.test(chain) ? RollupKind.OP_STACK : RollupKind.STANDALONE;
      var rules = new ChainRules(check, checkedBy, CLOCK_TOLERANCE, kind);
      rollups.put(chain, new Rollup(chain, rules, executed));
      topics
          .verdicts()
          .of(chain)
          .watch(message -> {
            if (message instanceof BlockVerdict verdict) {
              of(chain).unsentVerdicts.remove(verdict);
            }
          });
    }
  }

  /** From now on the verifying clients execute blocks at this rate. */
  public void workAt(ExecutionTime slower) {
    verifyingClient.workAt(slower);
  }

  /** Goes on in a new process. */
  public void startIn(RunningProcess next) {
    process = Optional.of(next);
    readingOn.clear();
    rollups.forEach((chain, rollup) -> {
      for (var verdict : rollup.unsentVerdicts) {
        topics.verdicts().of(chain).send(next, verdict);
      }
      carryOut(chain, rollup.validation.resume(rollup.state));
      topics.blocks().of(chain).read(next, rollup.nextOffset, this::readBlock);
    });
    topics.slot().read(next, nextOffset, this::readLog);
  }

  /** The rollup's verifying client rejects all blocks, until somebody runs the returned repair. */
  public Runnable misjudge(ChainId chain) {
    verifyingClient.misjudged.add(chain);
    return () -> verifyingClient.misjudged.remove(chain);
  }

  private void readLog(long offset, Published entry) {
    nextOffset = offset + 1;
    var reading = filter.read(entry.writer(), entry.record());
    filter = reading.next();
    if (reading instanceof Reading.Accepted(var _, var record)) {
      for (var chain : rollups.keySet()) {
        on(chain, new ChainInput.LogRead(record));
      }
    }
  }

  private void readBlock(long offset, Signed signed) {
    var chain = signed.signer();
    var rollup = of(chain);
    rollup.nextOffset = offset + 1;
    switch (signed.message()) {
      case SequencerClaim claim -> on(chain, new ChainInput.SequencerClaimed(claim.term()));
      case BlockRequest request -> respond(request);
      case L2Block block -> validation(rollup, signed, block);
      case CandidateBlock candidate -> validation(rollup, signed, candidate.block());
      case RewindReport report -> {
        var history = rollup.rewinds.historyFor(rollup.state, report);
        on(chain, new ChainInput.RewindRead(signed.term(), report, history));
      }
      case FinalityReport report -> {
        if (rollup.rewinds.isAccepted(report.block())) {
          on(chain, new ChainInput.FinalizedRead(report.block()));
        }
      }
      default -> throw new IllegalArgumentException("no message of blocks: " + signed);
    }
    for (var waiting : List.copyOf(readingOn)) {
      if (waiting.chain().equals(chain) && rollup.nextOffset >= waiting.end()) {
        readingOn.remove(waiting);
        on(chain, waiting.response());
      }
    }
  }

  private void respond(BlockRequest request) {
    var chain = request.chain();
    if (!requests.isUsedUp(chain, running().now())) {
      var found = Optional.ofNullable(blocks.get(request.block().hash()));
      requests.charge(chain, found, running().now());
      found.ifPresent(block -> topics.verdicts().of(chain).send(running(), block));
    }
  }

  private void validation(Rollup rollup, Signed signed, L2Block block) {
    var chain = signed.signer();
    var known = rollup.verdicts.get(signed.message());
    if (known != null) {
      topics.verdicts().of(chain).send(running(), known);
      return;
    }
    rollup.received.put(block, signed.message());
    var at = running().now();
    on(
        chain,
        signed.message() instanceof CandidateBlock candidate
            ? new ChainInput.CandidateSent(signed.term(), candidate, at)
            : new ChainInput.BlockSent(signed.term(), block, at));
  }

  private void on(ChainId chain, ChainInput input) {
    var rollup = of(chain);
    carryOut(chain, rollup.validation.on(rollup.state, input));
  }

  private void carryOut(ChainId chain, Step<ChainState, ChainEffect> step) {
    var rollup = of(chain);
    rollup.state = step.state();
    for (var effect : step.effects()) {
      switch (effect) {
        case ChainEffect.Execute(var block) ->
            verifyingClient.execute(running(), block, response -> on(chain, response));
        case ChainEffect.PublishVerdict(var block, var verdict) -> tell(rollup, block, verdict);
        case ChainEffect.Announce(var verdict) -> announce(rollup, verdict);
        case ChainEffect.StorePlacement(var placement) -> rollup.rewinds.keep(placement);
        case ChainEffect.Adopt _ -> {}
        case ChainEffect.Discard(var block) -> rollup.received.remove(block);
        case ChainEffect.ReadToEnd(var record) -> {
          var response = new ChainInput.ReadUpTo(record);
          var end = topics.blocks().of(chain).end();
          if (rollup.nextOffset >= end) {
            on(chain, response);
          } else {
            readingOn.add(new ReadingOn(chain, end, response));
          }
        }
      }
    }
  }

  private void tell(Rollup rollup, L2Block block, BlockVerdict verdict) {
    var message = rollup.received.remove(block);
    // What was rejected is validated again when it comes again: its parent may be accepted by then.
    if (!(verdict instanceof BlockVerdict.Rejected)) {
      if (message != null) {
        rollup.verdicts.put(message, verdict);
      }
      blocks.put(block.hash(), block);
    }
    announce(rollup, verdict);
  }

  private void announce(Rollup rollup, BlockVerdict verdict) {
    rollup.rewinds.note(verdict);
    // A dropped block may come back, and is then validated again.
    if (verdict instanceof BlockVerdict.Rewound) {
      rollup
          .verdicts
          .values()
          .removeIf(old ->
              old instanceof BlockVerdict.Accepted block
                  && !rollup.rewinds.isAccepted(block.head().ref()));
    }
    rollup.unsentVerdicts.add(verdict);
    topics.verdicts().of(verdict.chain()).send(running(), verdict);
  }

  private Rollup of(ChainId chain) {
    var rollup = rollups.get(chain);
    if (rollup == null) {
      throw new IllegalArgumentException("no chain " + chain);
    }
    return rollup;
  }

  private RunningProcess running() {
    return process.orElseThrow(() -> new IllegalStateException("the store was never started"));
  }
}
