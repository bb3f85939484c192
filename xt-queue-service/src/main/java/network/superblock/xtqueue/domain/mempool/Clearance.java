package network.superblock.xtqueue.domain.mempool;

import java.time.Instant;

/** Says whether a waiting xT may be offered. See docs/policy/order.md, "Nonces". */
public sealed interface Clearance {

  /** Says whether it may be offered on its signers' credit. */
  default boolean isCovered() {
    return this instanceof Ready(var covered) && covered;
  }

  default boolean isBehindGap() {
    return this instanceof HeldBack held && held.behindGap();
  }

  record Ready(boolean covered) implements Clearance {}

  /**
   * An earlier transaction of a signer must come first.
   *
   * @param checkAt when the queue looks again
   * @param behindGap whether it waits, itself or behind other xTs, for a nonce that no xT holds.
   *     That may last until its deadline, so ordinary transactions must not line up behind it
   */
  record HeldBack(Instant checkAt, boolean behindGap) implements Clearance {}
}
