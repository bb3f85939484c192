package network.superblock.xtqueue.postgres;

import java.time.Instant;
import java.util.List;
import network.superblock.protocol.XtId;
import network.superblock.xtqueue.domain.mempool.NonceUse;

/** A queued xT that waits for an earlier nonce or for reputation, or needs a recheck. */
public record HeldBackXt(XtId id, long rank, Instant queuedAt, List<NonceUse> nonces) {}
