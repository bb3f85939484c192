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
 * @param type {@code superblock-} followed by {@code queued}, {@code refused}, {@code sent}, {@code
 *     included}, {@code finalized}, {@code reorged}, {@code mismatched} or {@code rolled-back};
 *     {@code rollback-} followed by {@code seen}, {@code reorged-out} or {@code finalized}; or
 *     {@code rebuild-requested}
 * @param number the superblock; in {@code rollback-finalized} and {@code rebuild-requested} the
 *     last valid one, and absent in the other {@code rollback-} events
 * @param hash the superblock's hash; present with {@code number}
 * @param slot the superblock's slot, and in {@code rebuild-requested} the refused one's; absent in
 *     the {@code rollback-} events
 * @param l1Transaction the L1 transaction that publishes it; only in {@code superblock-sent},
 *     {@code superblock-included} and {@code superblock-finalized}
 * @param l1BlockNumber the L1 block that holds that transaction; only in {@code
 *     superblock-included} and {@code superblock-finalized}
 * @param l1BlockHash the L1 block's hash; present with {@code l1BlockNumber}
 * @param rollBack the number of the settlement rollback, from 1; only in the {@code rollback-}
 *     events, and in {@code superblock-rolled-back} unless the superblock was void when it arrived
 *     or is rebuilt
 * @param reason why the superblock has failed a check, for people; absent if it has failed none
 * @param at when the service recorded the event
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
