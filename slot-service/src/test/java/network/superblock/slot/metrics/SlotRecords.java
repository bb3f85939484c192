package network.superblock.slot.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.Term;
import network.superblock.protocol.XtId;
import network.superblock.protocol.leadership.Leader;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.settlement.RollBacks;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.slot.SlotObserver;
import network.superblock.slot.domain.SlotLogApplier;

/** Records of a network of two rollups, as its replicas read them. */
final class SlotRecords {

  static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");
  static final SlotSchedule SCHEDULE =
      new SlotSchedule(
          GENESIS, Duration.ofSeconds(12), Duration.ofSeconds(8), Duration.ofSeconds(3));
  static final ChainId A = new ChainId(77777);
  static final ChainId B = new ChainId(88888);
  private static final Ledger LEDGER = Ledger.genesis(hash(1));

  private SlotRecords() {}

  /** Tells the observer of a record that was written now. */
  static void read(SlotObserver observer, SlotRecord record, Instant now) {
    var leader = new Leader(new Term(1), "one");
    var after = new SlotLogPosition(1, Optional.of(leader), 1);
    observer.read(new SlotEntry(0, now, leader, record, after), SlotLogApplier.beforeFirst(LEDGER));
  }

  /** A slot that starts when the last block of A is as old as that, and of B. */
  static StartSlot open(long number, Instant lastOfA, Instant lastOfB, ChainPair... suspended) {
    var pairs = new TreeMap<ChainPair, SortedSet<ChainId>>();
    List.of(suspended).forEach(pair -> pairs.put(pair, new TreeSet<>()));
    var rollups = new TreeMap<ChainId, RollupLedger>();
    rollups.put(A, rollup(lastOfA));
    rollups.put(B, rollup(lastOfB));
    var heads = new TreeMap<ChainId, BlockRef>();
    rollups.forEach((chain, rollup) -> heads.put(chain, rollup.head().ref()));
    return new StartSlot(
        new SlotOpening(
            new Slot(number),
            SlotOpening.VERSION,
            heads,
            new L1BlockRef(1, hash(4)),
            InputOffsets.NONE,
            new Ledger(
                LEDGER.number(),
                LEDGER.hash(),
                LEDGER.built(),
                new Slot(number - 1),
                new Slot(number - 1),
                rollups,
                unsettled(),
                RollBacks.NONE,
                pairs,
                new TreeMap<>(),
                new TreeMap<>())));
  }

  /** A slot that starts while both have new blocks. */
  static StartSlot open(long number) {
    var start = SCHEDULE.startOf(new Slot(number));
    return open(number, start, start);
  }

  /** Without a superblock. */
  static SlotClosed closed(long number, ChainId... leftOut) {
    return new SlotClosed(
        new Slot(number), new Outcome.NothingToSettle(), new TreeSet<>(List.of(leftOut)));
  }

  static Hash32 hash(int filler) {
    return Hash32.fromHex("0x" + "%02x".formatted(filler).repeat(32));
  }

  private static SortedMap<InstanceId, CommittedBundle> unsettled() {
    var bundle =
        new CommittedBundle(
            List.of(new XtId(hash(6)), new XtId(hash(7))), new TreeSet<>(List.of(A, B)));
    return new TreeMap<>(Map.of(new InstanceId(new Slot(0), new SequenceNumber(0)), bundle));
  }

  /** The rollup owes one bundle of two xTs. */
  private static RollupLedger rollup(Instant last) {
    var owed = new TreeMap<InstanceId, Hash32>();
    owed.put(new InstanceId(new Slot(0), new SequenceNumber(0)), hash(5));
    return new RollupLedger(
        new BlockRef(new BlockNumber(0), hash(2)),
        Membership.ACTIVE,
        new ChainHead(new BlockNumber(3), hash(3), last, MailboxRoots.EMPTY),
        Collections.emptySortedMap(),
        owed,
        0);
  }
}
