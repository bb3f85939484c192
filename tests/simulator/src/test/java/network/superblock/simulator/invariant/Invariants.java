package network.superblock.simulator.invariant;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.binding.BindingSource;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.Transaction;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Topics;
import network.superblock.simulator.opstack.OpNode;

/** All invariants, told of everything that happens. */
public final class Invariants {

  /** How late a block may be. */
  public static final Duration TOLERANCE = Duration.ofMillis(250);

  private final BlocksOnTime blocksOnTime = new BlocksOnTime();
  private final OneDecision decisions = new OneDecision();
  private final OneHead heads = new OneHead();
  private final Blocks blocks;
  private final KeptTransactions kept;
  private final SentBlocks sentBlocks;
  private final ConsistentCut cut;
  private final SuperblockChain superblocks;
  private final OpChains opChains;
  private final CapacityForUsers userCapacity;
  private final CommittedXts committed;
  private final List<Invariant> all;
  private final SortedMap<ChainId, OpNode> opNodes = new TreeMap<>();
  private LeaderFilter filter = LeaderFilter.atStart();

  public Invariants(
      Topics topics, Blocks blocks, BindingSource bindings, Hash32 genesis, int maxMissedSeals) {
    this.blocks = blocks;
    this.kept = new KeptTransactions(opNodes.keySet());
    this.sentBlocks = new SentBlocks();
    this.superblocks = new SuperblockChain(genesis);
    this.cut = new ConsistentCut(blocks, opNodes.keySet());
    this.opChains = new OpChains(blocks, opNodes, maxMissedSeals);
    this.committed = new CommittedXts(blocks, opNodes.keySet());
    this.userCapacity = new CapacityForUsers(blocks, opNodes, blocksOnTime);
    this.all =
        new ArrayList<>(
            List.of(
                decisions,
                new CountedVotes(),
                new EarlyOutcomes(),
                committed,
                new VotedLegs(blocks),
                new TrueMessages(blocks),
                heads,
                new BlockOfVote(opNodes),
                userCapacity,
                opChains,
                new BoundXts(blocks, bindings, opNodes.keySet()),
                cut,
                superblocks,
                sentBlocks,
                kept,
                blocksOnTime));
    topics.slot().watch(this::appended);
    for (var partition : topics.votes().all()) {
      partition.watch(signed -> all.forEach(each -> each.voted(signed)));
    }
    for (var partition : topics.blocks().all()) {
      partition.watch(signed -> all.forEach(each -> each.sent(signed)));
    }
    for (var partition : topics.verdicts().all()) {
      partition.watch(message -> {
        if (message instanceof BlockVerdict verdict) {
          all.forEach(each -> each.validated(verdict));
        }
      });
    }
  }

  /** This op-node decides what the rollup's chain is, and may replace sent blocks. */
  public void follow(ChainId chain, OpNode node) {
    opNodes.put(chain, node);
    sentBlocks.distrust(chain);
  }

  /** Returns the xTs that the log has committed. */
  public Set<XtId> committedXts() {
    return decisions.committed();
  }

  /**
   * Returns whether an OP rollup owes an xT, or the pairs of a broken one are not suspended yet.
   */
  public boolean isAnyRestoring() {
    return opChains.isAnyRestoring();
  }

  /** Returns whether a broken xT keeps two of the chains from trading. */
  public boolean isAnyPairBroken(Collection<ChainId> chains) {
    return opChains.isAnyPairBroken(chains);
  }

  /** A block is its client's new head. */
  public void adopted(ExecutedBlock block, Instant now) {
    if (opNodes.containsKey(block.chain())) {
      blocksOnTime.catchUp(block, now);
    }
    all.forEach(each -> each.adopted(block));
  }

  /** A fault of the rollup's own may delay its blocks until then. */
  public void excuseDelay(ChainId chain, Instant until) {
    blocksOnTime.excuse(chain, until);
  }

  /** An honest user has sent this transaction to the rollup's mempool. */
  public void offered(ChainId chain, Transaction transaction) {
    userCapacity.offered(chain, transaction);
  }

  /** The rollup lies, or has two sequencers: its blocks may be rejected. */
  public void distrust(ChainId chain) {
    sentBlocks.distrust(chain);
    heads.distrust(chain);
    kept.excuse(chain);
  }

  /** The rollup never comes back, so it never delivers what it owes. */
  public void expectAbsence(ChainId chain) {
    committed.excuse(chain);
  }

  /** Keeps only the invariants that hold against a thief of all the publisher's keys. */
  public void distrustPublisher() {
    all.retainAll(List.of(blocksOnTime, heads));
    all.add(new VotedLegs(blocks));
    all.add(new TrueMessages(blocks));
    all.add(new OneSplit(blocks, opNodes.keySet()));
    all.add(new KeptChain(blocks, opNodes.keySet()));
  }

  /** The rollup's verifying client may reject honest blocks. They must stay all the same. */
  public void expectMisjudgement(ChainId chain) {
    sentBlocks.expectMisjudgement(chain);
  }

  /** A leader is about to write this faulty superblock, which must be rebuilt. */
  public void expectFaulty(SlotRecord.SlotClosed record) {
    superblocks.expectFaulty(record);
  }

  /** A rollup without a verifying client invents tokens: some will be minted for nothing. */
  public void expectInvention() {
    cut.expectInvention();
  }

  /** The rollup's block of {@code due} must be adopted by now. */
  public void requireBlock(ChainId chain, Instant due) {
    blocksOnTime.requireBlock(chain, due);
  }

  /** The history is over, and its last slots had no fault. */
  public void ended() {
    all.forEach(Invariant::ended);
  }

  private void appended(Published entry) {
    var reading = filter.read(entry.writer(), entry.record());
    filter = reading.next();
    if (reading instanceof Reading.Accepted(var _, var record)) {
      all.forEach(each -> each.recorded(record));
    }
  }
}
