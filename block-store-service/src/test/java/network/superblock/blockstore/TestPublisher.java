package network.superblock.blockstore;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.SyntheticBlock;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason.CutOff;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.testkit.TestNetwork;

/** The publisher as its log shows it: a test says what it decides. */
final class TestPublisher {

  static final SlotSchedule SCHEDULE = SyntheticBlock.SCHEDULE;
  static final Hash32 GENESIS = TestNetwork.GENESIS_HASH;
  static final L1BlockRef L1_BLOCK = new L1BlockRef(12, Vectors.hash("l1 block"));

  private final Consumer<SlotRecord> log;
  private final List<TestRollup> rollups;
  private Slot slot = new Slot(0);
  private SequenceNumber next = new SequenceNumber(0);
  private SuperblockNumber superblock = new SuperblockNumber(0);

  TestPublisher(Consumer<SlotRecord> log, TestRollup... rollups) {
    this.log = log;
    this.rollups = List.of(rollups);
  }

  void lead(Term term, String replica) {
    log.accept(new LeaderClaim(term, replica));
  }

  Slot slot() {
    return slot;
  }

  /** The last superblock's number. */
  SuperblockNumber superblock() {
    return superblock;
  }

  /** Starts the next slot, which names all rollups. */
  void open() {
    slot = slot.next();
    next = new SequenceNumber(0);
    log.accept(new StartSlot(opening()));
  }

  InstanceId start(XtRequest xt) {
    var instance = new InstanceId(slot, next);
    next = next.next();
    log.accept(new StartSc(instance, Bundle.of(xt)));
    return instance;
  }

  void commit(InstanceId instance, XtRequest xt) {
    var candidate = new CandidateRef(new BlockNumber(1), GENESIS, GENESIS);
    var ballot =
        new Ballot.Commit(candidate, Digests.NONE, MailboxRoots.EMPTY, Bundle.of(xt).hash());
    var votes = new TreeMap<ChainId, CountedVote>();
    for (var chain : xt.chains()) {
      votes.put(chain, new CountedVote(new VoteNumber(1), ballot));
    }
    log.accept(new Decided(instance, List.of(xt.id()), new Decision.Commit(votes)));
  }

  void abort(InstanceId instance, XtRequest xt) {
    log.accept(new Decided(instance, List.of(xt.id()), Decision.abort(new CutOff())));
  }

  void giveUp(InstanceId instance, TestRollup rollup) {
    log.accept(new XtsOverdue(instance, rollup.chain(), /* hasLeft= */ true));
  }

  /** A superblock settles the rollup up to its head. */
  void settle(TestRollup rollup) {
    superblock = superblock.next();
    var built =
        new Outcome.Built(
            superblock,
            Vectors.hash(superblock),
            GENESIS,
            new TreeMap<>(Map.of(rollup.chain(), rollup.head())),
            Collections.emptySortedMap());
    log.accept(new SlotClosed(slot, built, Collections.emptySortedSet()));
  }

  /** Settlement has taken back all superblocks after {@code lastValid}. */
  void rollBackTo(SuperblockNumber lastValid) {
    slot = slot.next();
    next = new SequenceNumber(0);
    var last = superblock;
    superblock = lastValid;
    log.accept(new RollBackAndStartSlot(opening(), last));
  }

  private SlotOpening opening() {
    var heads = new TreeMap<ChainId, BlockRef>();
    var ledgers = new TreeMap<ChainId, RollupLedger>();
    for (var rollup : rollups) {
      heads.put(rollup.chain(), rollup.anchor().ref());
      ledgers.put(
          rollup.chain(),
          new RollupLedger(
              rollup.anchor().ref(),
              Membership.ACTIVE,
              rollup.anchor(),
              Collections.emptySortedMap(),
              Collections.emptySortedMap(),
              0));
    }
    var none = new Slot(0);
    var ledger =
        new Ledger(superblock, GENESIS, none, none, none, ledgers, Collections.emptySortedMap());
    return new SlotOpening(slot, SlotOpening.VERSION, heads, L1_BLOCK, InputOffsets.NONE, ledger);
  }
}
