package network.superblock.blockstore.postgres;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import network.superblock.blockstore.domain.BundleProgress;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.blockstore.domain.ChainState.Unknown;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.block.PairChanges;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table {@code chain}: a rollup's validation state. The nullable columns are null
 * until the rollup first takes part in a slot.
 *
 * @param head the last accepted block, serialized as its verdict
 */
record ChainRow(
    ChainId chainId,
    Term term,
    @Nullable BlockNumber since,
    BlockVerdict.@Nullable Accepted head,
    @Nullable Slot nextSlot,
    @Nullable SequenceNumber nextSequence,
    @Nullable BlockNumber finalized) {

  static ChainRow of(ChainState state) {
    if (!(state instanceof Known known)) {
      return new ChainRow(state.chain(), state.term(), null, null, null, null, null);
    }
    var head =
        new BlockVerdict.Accepted(
            known.chain(),
            known.head(),
            Hash32.ZERO,
            List.of(),
            CheckedBy.EVIDENCE,
            known.rewinds(),
            PairChanges.NONE);
    return new ChainRow(
        known.chain(),
        known.term(),
        known.since(),
        head,
        known.next().slot(),
        known.next().sequence(),
        known.finalized());
  }

  ChainState state(Collection<InstanceRow> instances, Collection<WaitingBlockRow> blocks) {
    var waiting = blocks.stream().map(WaitingBlockRow::sent).toList();
    if (head == null) {
      return new Unknown(chainId, term, waiting);
    }
    var xts = new TreeMap<InstanceId, BundleProgress>();
    for (var row : instances) {
      xts.put(row.start().instance(), row.progress());
    }
    var next = new InstanceId(requireNonNull(nextSlot), requireNonNull(nextSequence));
    return new Known(
        chainId,
        term,
        requireNonNull(since),
        head.head(),
        next,
        xts,
        waiting,
        requireNonNull(finalized),
        head.rewinds());
  }
}
