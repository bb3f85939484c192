package network.superblock.api.block;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;

/**
 * Something that happened to a rollup's block.
 *
 * @param at when the block store recorded it
 * @param slot the slot of the block's timestamp
 * @param superblock the superblock that settles or settled the block; only with {@code INCLUDED},
 *     {@code ROLLED_BACK} and {@code FINALIZED}
 * @param reason why the block was rejected, as a stable name; only with {@code REJECTED}
 * @param detail the reason in words, for people; only with {@code REJECTED}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BlockEvent(
    @JsonIgnore long id,
    Kind kind,
    Instant at,
    ChainId chainId,
    Slot slot,
    BlockNumber number,
    Hash32 hash,
    @Nullable SuperblockNumber superblock,
    @Nullable String reason,
    @Nullable String detail) {

  /** The type of a block event. */
  public enum Kind {
    /** The block is valid and stored. */
    ACCEPTED,
    REJECTED,

    /** A reorg of its OP rollup has dropped the block. */
    DROPPED,
    /** A superblock settles the block. */
    INCLUDED,
    /** A rollback voided the block's superblock. A later superblock settles the block again. */
    ROLLED_BACK,
    /** The block's superblock is final on L1. */
    FINALIZED
  }
}
