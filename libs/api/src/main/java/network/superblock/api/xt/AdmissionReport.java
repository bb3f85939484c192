package network.superblock.api.xt;

import java.time.Instant;
import network.superblock.protocol.queue.XtTraffic;
import org.jspecify.annotations.Nullable;

/**
 * Whether xTs enter.
 *
 * @param pausedSince absent while the admission is open
 * @param traffic whether the registry on L1 halts all xTs, also those that wait
 */
public record AdmissionReport(boolean paused, @Nullable Instant pausedSince, XtTraffic traffic) {}
