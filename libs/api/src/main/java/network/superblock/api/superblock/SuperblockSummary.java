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
 * @param blocks how many rollups it holds a block of
 * @param includedXts how many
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
