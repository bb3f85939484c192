package network.superblock.simulator.settlement;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.leadership.LeaderFilter;
import network.superblock.protocol.leadership.LeaderFilter.Reading;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.CommittedBundle;
import network.superblock.protocol.message.L1BlockRef;
import network.superblock.protocol.message.Ledger;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.RollBackReorgedOut;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.kafka.Published;
import network.superblock.simulator.kafka.Topics;

/**
 * Publishes superblocks and follows them, and settlement's rollbacks, to finality. Its database
 * outlives its processes.
 */
public final class SuperblockPublisher {

  /** How long a transaction waits for a block before it is sent again, in L1 blocks. */
  private static final int PATIENCE = 2;

  /**
   * A superblock that the publisher has built.
   *
   * @param after where settlement stands after it
   */
  private record Superblock(
      SettledState after, Hash32 parent, SortedMap<InstanceId, CommittedBundle> xts) {}

  private final Topics topics;
  private final L1 l1;
  private final TreeMap<SuperblockNumber, Superblock> built = new TreeMap<>();
  private final Set<SuperblockNumber> finalized = new HashSet<>();
  private LeaderFilter filter = LeaderFilter.atStart();
  private long place;
  private int seenRollBacks;
  private int finalRollBacks;
  private long appliedRollBacks;
  private int lastSent = -PATIENCE;
  private int l1Blocks;
  private Optional<RunningProcess> process = Optional.empty();

  public SuperblockPublisher(Topics topics, L1 l1, Ledger genesis) {
    this.topics = topics;
    this.l1 = l1;
    var heads = new TreeMap<ChainId, ChainHead>();
    var before = new SettledState(genesis.number(), genesis.hash(), genesis.built(), heads);
    built.put(genesis.number(), new Superblock(before, Hash32.ZERO, new TreeMap<>()));
  }

  /** Goes on in a new process. */
  public void startIn(RunningProcess next) {
    process = Optional.of(next);
    topics.slot().read(next, place, this::follow);
  }

  /** Looks at L1, where a block was made. */
  public void look() {
    l1Blocks++;
    followRollBacks();
    followSuperblocks();
    if (finalRollBacks == seenRollBacks && appliedRollBacks == finalRollBacks) {
      publishNext();
    }
  }

  /** Whether L1 holds the last superblock for good. */
  public boolean isDone() {
    return finalized.contains(built.lastKey()) || built.size() == 1;
  }

  private void follow(long offset, Published entry) {
    place = offset + 1;
    var reading = filter.read(entry.writer(), entry.record());
    filter = reading.next();
    if (reading instanceof Reading.Accepted(var _, var record)) {
      fold(record);
    }
  }

  private void fold(SlotRecord record) {
    if (record instanceof RollBackAndStartSlot start) {
      built.tailMap(start.opening().ledger().number(), false).clear();
      appliedRollBacks = start.opening().ledger().rollBacks();
    }
    if (record instanceof SlotClosed(var slot, Built superblock, var _)) {
      add(slot, superblock);
      if (appliedRollBacks < finalRollBacks) {
        tellRollBack();
      }
    }
  }

  private void add(Slot slot, Built superblock) {
    var heads = new TreeMap<>(built.lastEntry().getValue().after().heads());
    heads.putAll(superblock.heads());
    var after = new SettledState(superblock.number(), superblock.hash(), slot, heads);
    built.put(
        superblock.number(), new Superblock(after, superblock.parentHash(), superblock.xts()));
  }

  private void followRollBacks() {
    var latest = l1.latest().rollBacks().size();
    for (; seenRollBacks < latest; seenRollBacks++) {
      tell(new RollBackSeen(seenRollBacks + 1));
    }
    for (; seenRollBacks > latest; seenRollBacks--) {
      tell(new RollBackReorgedOut(seenRollBacks));
    }
    var settled = l1.finalized().rollBacks().size();
    if (finalRollBacks == settled) {
      return;
    }
    finalRollBacks = settled;
    tellRollBack();
  }

  /** Everything after the last valid superblock is void, however often L1 went back. */
  private void tellRollBack() {
    var lastValid = l1.finalized().rollBacks().getLast();
    for (var earlier : l1.finalized().rollBacks().subList((int) appliedRollBacks, finalRollBacks)) {
      if (earlier.compareTo(lastValid) < 0) {
        lastValid = earlier;
      }
    }
    finalized.removeAll(built.tailMap(lastValid, false).keySet());
    var xts = new TreeMap<InstanceId, CommittedBundle>();
    for (var superblock : built.tailMap(lastValid, false).values()) {
      xts.putAll(superblock.xts());
    }
    var state = built.get(lastValid);
    if (state == null) {
      throw new IllegalStateException("no superblock " + lastValid);
    }
    tell(new RollBackFinalized(finalRollBacks, state.after(), built.lastKey(), xts));
  }

  private void followSuperblocks() {
    built.forEach((number, superblock) -> {
      var hash = superblock.after().hash();
      if (number.value() > 0
          && l1.finalized().find(number).equals(Optional.of(hash))
          && finalized.add(number)) {
        tell(
            new SuperblockStatus.Finalized(number, hash, superblock.after().slot(), hash, block()));
      }
    });
  }

  private void publishNext() {
    var next = l1.latest().head().next();
    var superblock = built.get(next);
    if (superblock == null || l1Blocks - lastSent < PATIENCE) {
      return;
    }
    lastSent = l1Blocks;
    var hash = superblock.after().hash();
    l1.send(new L1.Call.Publish(next, hash, superblock.parent()));
    tell(new SuperblockStatus.Published(next, hash, superblock.after().slot(), hash));
  }

  private L1BlockRef block() {
    return new L1BlockRef(l1Blocks, Hash32.ZERO);
  }

  private void tell(ProtocolMessage message) {
    process.ifPresent(running -> topics.settlement().send(running, message));
  }
}
