package network.superblock.xtqueue.domain.mempool;

import java.time.Instant;

/** Whether a waiting xT is eligible for a bundle. See docs/policy/order.md, "Nonces". */
public sealed interface Clearance {

  /** Returns whether the xT may join a bundle, and has priority from its signers' reputation. */
  default boolean isCovered() {
    return this instanceof Ready(var covered) && covered;
  }

  default boolean isBehindGap() {
    return this instanceof HeldBack held && held.behindGap();
  }

  record Ready(boolean covered) implements Clearance {}

  /**
   * The xT is blocked by an earlier nonce of one of its signers.
   *
   * @param checkAt when the queue checks the xT again
   * @param behindGap whether the xT waits, directly or through other xTs, for a nonce that no xT
   *     holds. That may last until its deadline, so ordinary transactions must not queue after it
   */
  record HeldBack(Instant checkAt, boolean behindGap) implements Clearance {}
}
