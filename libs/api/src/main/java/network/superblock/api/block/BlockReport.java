package network.superblock.api.block;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import org.jspecify.annotations.Nullable;

/**
 * A rollup's block that the block store has accepted, without its body.
 *
 * @param slot the slot of its timestamp
 * @param transactions how many transactions it holds
 * @param size the size of its RLP encoding, in bytes
 * @param includedXts the xTs of which it holds a leg
 * @param checkedBy {@code VERIFYING_CLIENT} if a second execution client has executed it; with
 *     {@code EVIDENCE} its state is what its sequencer says
 * @param finality {@code ACCEPTED} until a superblock settles it, then {@code INCLUDED}, and {@code
 *     FINALIZED} once that superblock is final on L1
 * @param superblock the superblock that settles it; absent until there is one
 * @param storedAt when the block store accepted it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlockReport(
    ChainId chainId,
    BlockNumber number,
    Hash32 hash,
    Hash32 parentHash,
    Slot slot,
    Instant timestamp,
    Hash32 stateRoot,
    Hash32 transactionsRoot,
    Hash32 receiptsRoot,
    int transactions,
    int size,
    List<XtId> includedXts,
    CheckedBy checkedBy,
    Finality finality,
    @Nullable SuperblockNumber superblock,
    Instant storedAt) {

  /** A block's settlement status. */
  public enum Finality {
    /** No superblock settles the block yet. */
    ACCEPTED,
    /** The block is in a superblock that is not final on L1 yet. */
    INCLUDED,
    FINALIZED
  }
}
