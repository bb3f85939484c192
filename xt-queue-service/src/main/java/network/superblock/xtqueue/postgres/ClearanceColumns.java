package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.protocol.queue.Clearance;
import org.jspecify.annotations.Nullable;

/** A {@link Clearance} as the table {@code xt} holds it. One of the two columns is null. */
record ClearanceColumns(@Nullable Boolean covered, @Nullable Instant checkAt) {

  static ClearanceColumns of(Clearance clearance) {
    return switch (clearance) {
      case Clearance.Ready(var covered) -> new ClearanceColumns(covered, null);
      case Clearance.HeldBack(var checkAt) -> new ClearanceColumns(null, checkAt);
    };
  }
}
