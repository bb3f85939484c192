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
 * Something happened to a block.
 *
 * @param superblock the superblock concerned; absent for verdicts
 * @param reason why it was rejected, a stable name; absent otherwise
 * @param detail for people; absent where there is no reason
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

  /** The names are part of the API. */
  public enum Kind {
    /** The block is valid and stored. */
    ACCEPTED,
    REJECTED,

    /** An OP rollup has rewound to an earlier block, so this one is no longer in its chain. */
    DROPPED,
    /** A superblock settles it. */
    INCLUDED,
    /** A rollback voided its superblock. A later superblock settles it again. */
    ROLLED_BACK,
    /** Its superblock is final on L1. */
    FINALIZED
  }
}
