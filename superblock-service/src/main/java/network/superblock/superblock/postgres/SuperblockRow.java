package network.superblock.superblock.postgres;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.service.postgres.ProtocolConverters;
import network.superblock.superblock.DamagedSuperblockException;
import network.superblock.superblock.domain.L1Inclusion;
import network.superblock.superblock.domain.StoredSettlement.SuperblockRef;
import network.superblock.superblock.domain.SuperblockProgress;
import network.superblock.superblock.domain.UnfinalizedSuperblock;
import network.superblock.superblock.domain.VoidSuperblock;
import org.jspecify.annotations.Nullable;

/**
 * A row of the table {@code superblock}. Binary columns are decoded only on use, so that a decoding
 * error ({@link DamagedSuperblockException}) can name the row. Most queries do not load the large
 * columns {@code slot_closed} and {@code settled}.
 */
record SuperblockRow(
    SuperblockNumber number,
    Slot slot,
    Bytes hash,
    Bytes parentHash,
    Bytes blocksRoot,
    Bytes xtsHash,
    SuperblockState status,
    @Nullable String fault,
    boolean unverified,
    @Nullable Bytes l1Transaction,
    @Nullable Long l1BlockNumber,
    @Nullable Bytes l1BlockHash,
    @Nullable Long voidEnd,
    @Nullable Bytes slotClosed,
    @Nullable Bytes settled) {

  static final String COLUMNS =
      """
       number, slot, hash, parent_hash, blocks_root, xts_hash, status, fault, unverified,
       l1_transaction, l1_block_number, l1_block_hash, void_end FROM superblock
      """;
  static final String VALID = " (status NOT IN ('ROLLED_BACK', 'REFUSED')) ";

  SuperblockRef ref() {
    return read(() -> new SuperblockRef(number, new Hash32(hash)));
  }

  SuperblockHeader header() {
    return read(() ->
        new SuperblockHeader(
            number, slot, new Hash32(parentHash), new Hash32(blocksRoot), new Hash32(xtsHash)));
  }

  UnfinalizedSuperblock pending() {
    return new UnfinalizedSuperblock(header(), ref().hash(), read(this::progress));
  }

  /** Returns the Kafka record that ended the superblock's slot; empty if pruned from Postgres. */
  Optional<SlotClosed> closed() {
    return read(() ->
        Optional.ofNullable(slotClosed)
            .map(ProtocolConverters::decode)
            .map(SlotClosed.class::cast));
  }

  /**
   * Returns the rollup heads that the superblock settles. Fails if its database row was pruned,
   * which happens only to finalized or rolled-back superblocks.
   */
  SortedMap<ChainId, ChainHead> heads() {
    var closed = closed();
    return read(() -> ((Outcome.Built) closed.orElseThrow().outcome()).heads());
  }

  VoidSuperblock asVoid() {
    var closed = closed();
    return read(() ->
        new VoidSuperblock(
            requireNonNull(voidEnd), ((Outcome.Built) closed.orElseThrow().outcome()).xts()));
  }

  SettledState settledState() {
    return read(() -> (RollBackFinalized) ProtocolConverters.decode(requireNonNull(settled)))
        .lastValid();
  }

  boolean isOnL1() {
    return status == SuperblockState.INCLUDED || status == SuperblockState.FINALIZED;
  }

  private SuperblockProgress progress() {
    if (status == SuperblockState.QUEUED) {
      return new SuperblockProgress.Queued();
    }
    if (status == SuperblockState.SENT) {
      return new SuperblockProgress.Sent();
    }
    var block =
        new L1BlockRef(requireNonNull(l1BlockNumber), new Hash32(requireNonNull(l1BlockHash)));
    return new SuperblockProgress.Included(
        new L1Inclusion(new Hash32(requireNonNull(l1Transaction)), block));
  }

  private <T> T read(Supplier<T> columns) {
    try {
      return columns.get();
    } catch (RuntimeException e) {
      throw new DamagedSuperblockException(number, e);
    }
  }
}
