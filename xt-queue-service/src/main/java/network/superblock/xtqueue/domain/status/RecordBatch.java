package network.superblock.xtqueue.domain.status;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;

/** Collects Kafka records to apply together, and the keys of all rows that they may change. */
public final class RecordBatch {

  record Timed(ProtocolMessage message, Instant at) {}

  final List<Timed> records = new ArrayList<>();
  public final Set<XtId> xts = new HashSet<>();

  public final Set<Hash32> superblocks = new HashSet<>();

  /** The two-phase commits whose xTs are in an accepted block, according to this batch. */
  public final Set<InstanceId> inBlocks = new HashSet<>();

  /** The two-phase commits whose stored block inclusions are needed to apply this batch. */
  public final Set<InstanceId> instances = new HashSet<>();

  /** The superblocks whose L1 status has changed, which affects all their xTs. */
  public final Set<SuperblockNumber> onL1 = new HashSet<>();

  /** The highest newly finalized block of each OP rollup, which may finalize xTs. */
  public final SortedMap<ChainId, BlockNumber> finalized = new TreeMap<>();

  /** The block verdicts in this batch that carry legs' execution results (gas and logs). */
  public final List<BlockVerdict> withResults = new ArrayList<>();

  private Set<ChainPair> suspended = Set.of();
  private Optional<OpenSlot> openedSlot = Optional.empty();
  private final SortedSet<SuperblockNumber> rolledBackTo = new TreeSet<>();

  /** Adds a Kafka record to the batch. Skips those that affect no xT, such as leader changes. */
  public void add(ProtocolMessage message, Instant at) {
    switch (message) {
      case StartSc start -> {
        xts.addAll(start.bundle().ids());
        instances.add(start.instance());
      }
      case SlotRecord.Decided decided -> xts.addAll(decided.xts());
      case SlotClosed(_, Outcome.Built built, _) when !built.xts().isEmpty() -> {
        xts.addAll(CommittedBundle.idsOf(built.xts()));
        superblocks.add(built.hash());
      }
      case Opens opens -> {
        var opening = opens.opening();
        openedSlot =
            Optional.of(new OpenSlot(opening.slot(), new TreeSet<>(opening.heads().keySet())));
        suspended = opening.ledger().suspended().keySet();
        if (opens instanceof RollBackAndStartSlot) {
          rolledBackTo.add(opening.ledger().number());
        }
      }
      case SuperblockStatus status -> {
        superblocks.add(status.hash());
        onL1.add(status.number());
      }
      case BlockVerdict.Accepted block when !block.xts().isEmpty() -> {
        inBlocks.addAll(block.xts());
        instances.addAll(block.xts());
        if (!block.results().isEmpty()) {
          withResults.add(block);
        }
      }
      case BlockVerdict.CandidateAccepted candidate when !candidate.results().isEmpty() -> {
        withResults.add(candidate);
        return;
      }
      case BlockVerdict.Rewound rewind -> {
        rewind.lost().values().forEach(bundle -> xts.addAll(bundle.xts()));
        instances.addAll(rewind.lost().keySet());
      }
      case BlockVerdict.Broken broken -> broken.xts().forEach(each -> xts.add(each.xt()));
      case BlockVerdict.Finalized(var chain, var block) ->
          finalized.merge(chain, block.number(), BinaryOperator.maxBy(Comparator.naturalOrder()));
      default -> {
        return;
      }
    }
    records.add(new Timed(message, at));
  }

  /**
   * Returns whether the batch has no Kafka record that can change an xT's status. It may still hold
   * execution results to store.
   */
  public boolean isEmpty() {
    return records.isEmpty();
  }

  /** Returns the newest slot that starts in this batch of Kafka records, if any. */
  public Optional<OpenSlot> openedSlot() {
    return openedSlot;
  }

  /** Returns the rollup pairs between which xTs are suspended, as of this batch's newest slot. */
  public Set<ChainPair> suspended() {
    return suspended;
  }

  /** Returns the highest superblock that survives this batch's rollbacks; empty if it has none. */
  public Optional<SuperblockNumber> lastValid() {
    return rolledBackTo.stream().findFirst();
  }
}
