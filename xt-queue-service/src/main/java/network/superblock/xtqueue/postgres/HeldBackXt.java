package network.superblock.xtqueue.postgres;

import java.time.Instant;
import java.util.List;
import network.superblock.protocol.XtId;
import network.superblock.xtqueue.domain.mempool.NonceUse;

/** A queued xT that may not join a bundle until its nonces and reputation are rechecked. */
public record HeldBackXt(XtId id, long rank, Instant queuedAt, List<NonceUse> nonces) {}
