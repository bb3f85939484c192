package network.superblock.api.xt;

import java.time.Instant;
import network.superblock.protocol.queue.XtTraffic;
import org.jspecify.annotations.Nullable;

/**
 * Whether the queue admits new xTs.
 *
 * @param paused whether an operator has paused the admission; xTs that are queued already go on
 * @param pausedSince when the pause began; {@code null} while there is none
 * @param traffic the registry's halt switch on L1; unless it is {@code OPEN}, no xT starts, not
 *     even a queued one
 * @param retentionSeconds how long the queue keeps an xT after it has ended
 */
public record AdmissionReport(
    boolean paused,
    @Nullable Instant pausedSince,
    XtTraffic traffic,
    @Nullable Long retentionSeconds) {}
