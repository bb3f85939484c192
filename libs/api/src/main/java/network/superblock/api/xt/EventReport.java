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
 * One step in an xT's life. The fields from {@code status} on are those of {@link XtReport}, just
 * after that step.
 *
 * @param id grows with each event of the queue; a stream resumes after it
 * @param event the name of the new status, or another name such as {@code CORRECTED}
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
