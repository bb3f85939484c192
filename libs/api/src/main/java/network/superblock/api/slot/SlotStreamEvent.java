package network.superblock.api.slot;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;

/**
 * One record of the slot topic as an event. It omits the bodies of xTs, which are not public before
 * the decision.
 *
 * @param slot the slot that the record belongs to
 * @param state that slot's state after the record: {@code FREE}, {@code LOCKED}, {@code SEALING},
 *     {@code SEALED} or {@code CLOSED}
 * @param at when the record was written
 * @param xts the xTs that the record starts, decides, seals or settles; empty for other records
 * @param chains the rollups of the bundle that the record starts; empty for other records
 * @param decision {@code COMMITTED}, {@code ABORTED} or {@code DEFERRED}; only in the event {@code
 *     Decided}
 * @param superblock the superblock that was built; only in the event {@code SlotClosed}, if there
 *     is one
 * @param detail what happened, in words
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SlotStreamEvent(
    Slot slot,
    String state,
    Instant at,
    List<XtId> xts,
    List<ChainId> chains,
    Optional<String> decision,
    Optional<SuperblockNumber> superblock,
    String detail) {}
