package network.superblock.blockstore;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.blockstore.domain.ChainInput;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.blockstore.domain.ChainInput.LogRead;
import network.superblock.blockstore.domain.ChainInput.SequencerClaimed;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SequencerClaim;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.protocol.message.SlotRecord.XtsOverdue;
import network.superblock.protocol.message.SuperblockStatus;

/** Routes a batch of records to the rollups that they concern. Confined to one thread. */
final class InputRouter {

  private final Collection<ChainId> known;
  private final Instant now;
  private final SortedMap<ChainId, List<ChainInput>> inputs = new TreeMap<>();
  private final List<SettlementChange> settlements = new ArrayList<>();
  private final List<BlockRequest> requests = new ArrayList<>();
  private LogPosition position;

  /**
   * Creates a router that splits one batch of Kafka records by rollup.
   *
   * @param from the topic offsets at which the batch starts
   * @param known the rollups that the block store already tracks
   */
  InputRouter(LogPosition from, Collection<ChainId> known, Instant now) {
    this.position = from;
    this.known = known;
    this.now = now;
  }

  /** Returns the block validators' inputs from this Kafka batch, by rollup in arrival order. */
  SortedMap<ChainId, List<ChainInput>> inputs() {
    return inputs;
  }

  List<SettlementChange> settlements() {
    return settlements;
  }

  List<BlockRequest> requests() {
    return requests;
  }

  LogPosition position() {
    return position;
  }

  /** Discards the validator inputs collected so far, but keeps the consumed Kafka offsets. */
  void clear() {
    inputs.clear();
    settlements.clear();
    requests.clear();
  }

  void of(ChainId chain, ChainInput input) {
    inputs.computeIfAbsent(chain, _ -> new ArrayList<>()).add(input);
  }

  void slot(SlotEntry entry) {
    if (position.isPast(entry)) {
      return;
    }
    position = position.after(entry);
    var record = entry.record();
    for (var chain : concerned(record)) {
      of(chain, new LogRead(record));
    }
    switch (record) {
      case SlotClosed(_, Outcome.Built built, _) ->
          settlements.add(new SettlementChange.Built(built.number(), built.heads()));
      case RollBackAndStartSlot start ->
          settlements.add(new SettlementChange.RolledBack(start.opening().ledger().number()));
      case SlotClosed _,
          StartSlot _,
          StartSc _,
          VoteReleased _,
          SlotRecord.PreCommit _,
          Decided _,
          XtsOverdue _,
          RequestSeal _,
          LeaderClaim _ -> {}
    }
  }

  private Collection<ChainId> concerned(SlotRecord record) {
    return switch (record) {
      case Opens opens -> union(known, opens.opening().ledger().rollups().keySet());
      case StartSc start -> start.bundle().chains();
      // A commit or abort record does not list the bundle's rollups, so pass it to every rollup's
      // validator. Validators of uninvolved rollups ignore it.
      case Decided _ -> union(known, inputs.keySet());
      case VoteReleased released -> List.of(released.chain());
      case XtsOverdue overdue -> List.of(overdue.chain());
      case SlotRecord.PreCommit _, SlotClosed _, RequestSeal _, LeaderClaim _ -> List.of();
    };
  }

  private static Collection<ChainId> union(Collection<ChainId> some, Collection<ChainId> others) {
    var all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }

  /** Advances the consumed Kafka offset past a record without processing the record. */
  void skip(ReceivedRecord record) {
    position = position.after(record);
  }

  void topic(ReceivedRecord record) {
    if (position.isPast(record)) {
      return;
    }
    position = position.after(record);
    switch (record.message()) {
      case SequencerClaim claim -> of(claim.chain(), new SequencerClaimed(claim.term()));
      case L2Block block -> of(block.chain(), new BlockSent(record.term(), block, now));
      case CandidateBlock candidate ->
          of(candidate.block().chain(), new CandidateSent(record.term(), candidate, now));
      case BlockRequest request -> requests.add(request);
      case SuperblockStatus.Finalized superblock ->
          settlements.add(new SettlementChange.Finalized(superblock.number()));
      default -> {}
    }
  }
}
