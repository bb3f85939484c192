package network.superblock.protocol.queue;

import java.time.Instant;

/** Says whether a waiting xT may be offered. See docs/policy/order.md, "Nonces". */
public sealed interface Clearance {

  /** Says whether it may be offered on its signers' credit. */
  default boolean isCovered() {
    return this instanceof Ready(var covered) && covered;
  }

  record Ready(boolean covered) implements Clearance {}

  /** An earlier transaction of a signer must come first. The queue looks again at this time. */
  record HeldBack(Instant checkAt) implements Clearance {}
}
