package network.superblock.api.superblock;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;

/**
 * One superblock in a list.
 *
 * @param number its height; after a settlement rollback, two superblocks may have the same one
 * @param slot the slot that it was built for
 * @param status its publication status on L1
 * @param l1Transaction the L1 transaction that publishes it; absent until one is sent
 * @param closedAt when its slot was closed
 * @param blocks how many rollups it holds a block of
 * @param includedXts how many xTs it settles
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SuperblockSummary(
    SuperblockNumber number,
    Hash32 hash,
    Slot slot,
    SuperblockState status,
    @Nullable Hash32 l1Transaction,
    Instant closedAt,
    long blocks,
    long includedXts) {}
