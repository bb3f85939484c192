package network.superblock.protocol.message.slot;

import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;

/**
 * The state with which a slot starts.
 *
 * @param version the leader's protocol version; a rollup that runs an older version keeps producing
 *     blocks but accepts no xTs
 * @param heads the last accepted block of every active rollup
 * @param l1Block the finalized L1 block at which the registry is read during this slot
 * @param inputs the Kafka offsets up to which records have been applied to the settlement state. A
 *     new leader resumes reading there
 */
public record SlotOpening(
    Slot slot,
    int version,
    SortedMap<ChainId, BlockRef> heads,
    L1BlockRef l1Block,
    InputOffsets inputs,
    Ledger ledger) {

  /** The protocol version that this code implements. */
  public static final int VERSION = 7;

  public SlotOpening {
    heads = Collections.unmodifiableSortedMap(new TreeMap<>(heads));
  }

  /** Returns the last accepted block of {@code chain}; empty when it takes no part in the slot. */
  public Optional<BlockRef> headOf(ChainId chain) {
    return Optional.ofNullable(heads.get(chain));
  }

  /**
   * Returns the timestamp of the rollup's last accepted block, if known. A starting sequencer
   * replays its Kafka topics from that time on.
   */
  public Optional<Instant> acceptedUpTo(ChainId chain) {
    return Optional.ofNullable(ledger.rollups().get(chain))
        .map(rollup -> rollup.head().timestamp());
  }
}
