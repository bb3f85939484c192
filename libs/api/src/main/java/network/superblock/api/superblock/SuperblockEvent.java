package network.superblock.api.superblock;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import org.jspecify.annotations.Nullable;

/**
 * An event of a superblock or a rollback. Its type decides which fields are present.
 *
 * @param rollBack the ordinal of a settlement rollback
 * @param reason why a superblock is not believed
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SuperblockEvent(
    @JsonIgnore long id,
    String type,
    @Nullable SuperblockNumber number,
    @Nullable Hash32 hash,
    @Nullable Slot slot,
    @Nullable Hash32 l1Transaction,
    @Nullable Long l1BlockNumber,
    @Nullable Hash32 l1BlockHash,
    @Nullable Long rollBack,
    @Nullable String reason,
    Instant at) {}
