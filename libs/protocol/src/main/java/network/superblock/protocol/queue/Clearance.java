package network.superblock.protocol.queue;

import java.time.Instant;
import network.superblock.protocol.message.slot.Lane;

/** Says whether a waiting xT may be offered. See docs/protocol.md, "Nonces". */
public sealed interface Clearance {

  record Ready(Lane lane) implements Clearance {}

  /** An earlier transaction of a signer must come first. The queue looks again at this time. */
  record HeldBack(Instant checkAt) implements Clearance {}
}
