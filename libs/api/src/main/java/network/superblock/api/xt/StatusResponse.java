package network.superblock.api.xt;

import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;

/**
 * An xT's status, without the rest of its report.
 *
 * @param xtId names the xT in {@code /api/v1/xts}
 */
public record StatusResponse(XtId xtId, StatusName status) {}
