package network.superblock.gateway.settlement;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.slot.InputOffsets;

/** Tracks each chain's last block that is final on L1. One thread at a time may use it. */
final class FinalBlocks {

  /** A change of the blocks that are finalized on L1. */
  sealed interface FinalityChange {

    /** Returns the last L1-finalized block of each rollup that this finality change affects. */
    SortedMap<ChainId, BlockNumber> heads();

    /**
     * A superblock became final.
     *
     * @param position the Kafka position from which to resume after a restart
     */
    record Advanced(SortedMap<ChainId, BlockNumber> heads, LogPosition position)
        implements FinalityChange {}

    /** Superblocks were rolled back, so the rollup blocks after {@code heads} are not final. */
    record RolledBack(SortedMap<ChainId, BlockNumber> heads) implements FinalityChange {}
  }

  private record Closed(
      Hash32 superblock, SortedMap<ChainId, BlockNumber> heads, SlotLogPosition after) {}

  private record FinalSuperblock(long number, Hash32 hash, long offset) {}

  private final TreeMap<Long, Closed> waiting = new TreeMap<>();
  private Optional<FinalSuperblock> newest = Optional.empty();

  Optional<FinalityChange> read(SlotEntry entry) {
    return switch (entry.record()) {
      case SlotRecord.SlotClosed(_, Outcome.Built built, _) -> {
        waiting.put(
            built.number().value(), new Closed(built.hash(), heads(built.heads()), entry.after()));
        yield decide();
      }
      case SlotRecord.RollBackAndStartSlot start -> {
        var ledger = start.opening().ledger();
        // Forget the rolled-back superblocks, because new ones will reuse their numbers.
        waiting.tailMap(ledger.number().value(), false).clear();
        var settled = new TreeMap<ChainId, ChainHead>();
        ledger.rollups().forEach((chain, rollup) -> settled.put(chain, rollup.settled()));
        yield Optional.of(new FinalityChange.RolledBack(heads(settled)));
      }
      case SlotRecord.SlotClosed _,
          SlotRecord.LeaderClaim _,
          SlotRecord.StartSlot _,
          SlotRecord.OfInstance _,
          SlotRecord.RequestSeal _ ->
          Optional.empty();
    };
  }

  /** Applies the Kafka record at {@code offset}, which reports a superblock as final on L1. */
  Optional<FinalityChange> read(SuperblockStatus.Finalized superblock, long offset) {
    newest =
        Optional.of(new FinalSuperblock(superblock.number().value(), superblock.hash(), offset));
    return decide();
  }

  private Optional<FinalityChange> decide() {
    if (newest.isEmpty()) {
      return Optional.empty();
    }
    var last = newest.get();
    var closed = waiting.get(last.number());
    if (closed == null || !closed.superblock().equals(last.hash())) {
      return Optional.empty();
    }
    // A superblock lists only the rollups whose head it advances, so take the other rollups'
    // finalized heads from earlier superblocks.
    var heads = new TreeMap<ChainId, BlockNumber>();
    waiting.headMap(last.number(), true).values().forEach(each -> heads.putAll(each.heads()));
    // Prune finalized superblocks, but keep the latest, because Kafka may redeliver its record.
    waiting.headMap(last.number(), false).clear();
    waiting.put(last.number(), new Closed(last.hash(), heads, closed.after()));
    var position =
        new LogPosition(
            closed.after(),
            new InputOffsets(
                new TreeMap<>(Map.of(Topic.SUPERBLOCK.topicName() + "-0", last.offset()))));
    return Optional.of(new FinalityChange.Advanced(heads, position));
  }

  private static SortedMap<ChainId, BlockNumber> heads(SortedMap<ChainId, ChainHead> settled) {
    var heads = new TreeMap<ChainId, BlockNumber>();
    settled.forEach((chain, head) -> heads.put(chain, head.number()));
    return heads;
  }
}
