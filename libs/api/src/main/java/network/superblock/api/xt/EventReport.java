package network.superblock.api.xt;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.jspecify.annotations.Nullable;

/**
 * One step in an xT's life, with the xT's state just after it.
 *
 * @param id grows with each event of the queue; send it as {@code Last-Event-ID} to resume a stream
 *     after this event
 * @param at when the step happened
 * @param event the name of the new status; or {@code DEFERRED}, {@code REQUEUED}, {@code REORGED},
 *     {@code ROLLED_BACK} or {@code REWOUND} for a return to an earlier status; or {@code
 *     CORRECTED} for new results
 * @param status the xT's status after the step
 * @param attempts how often the xT has started; absent once it has committed or ended
 * @param slot the slot of the instance in which the xT runs or has committed; absent otherwise
 * @param sequence its instance's position in the slot, from 0; present with {@code slot}
 * @param superblock the superblock that settles the xT; only in the statuses {@code SETTLED},
 *     {@code PUBLISHED} and {@code FINALIZED}
 * @param l1Transaction the L1 transaction that published its superblock; only in the statuses
 *     {@code PUBLISHED} and {@code FINALIZED}
 * @param hasEnded whether the xT has ended, as {@code FINALIZED}, {@code BROKEN}, {@code ABORTED},
 *     {@code EXPIRED}, {@code CANCELLED} or {@code REPLACED}
 * @param reason why the xT was aborted, returned to an earlier status, or will never execute on one
 *     rollup; absent for an ordinary step
 * @param results the receipts of each leg; only in the event {@code COMMITTED}, if they are known
 *     by then, and in the xT's last event {@code CORRECTED}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EventReport(
    long id,
    XtId xtId,
    Instant at,
    String event,
    StatusName status,
    @Nullable Integer attempts,
    @Nullable Slot slot,
    @Nullable SequenceNumber sequence,
    @Nullable SuperblockNumber superblock,
    @Nullable Hash32 l1Transaction,
    @JsonProperty("final") boolean hasEnded,
    @Nullable XtReason reason,
    @Nullable List<LegReport> results) {}
