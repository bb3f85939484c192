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
 * One record of the log as an event. It omits the bodies of xTs, which are not public before the
 * decision.
 *
 * @param state the publisher's state after the record
 * @param xts the xTs that the record is about
 * @param chains that the started xT spans; empty for other records
 * @param decision COMMITTED, ABORTED or PUT_OFF; absent where none was made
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
