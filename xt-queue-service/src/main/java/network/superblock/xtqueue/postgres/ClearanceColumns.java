package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.xtqueue.domain.mempool.Clearance;
import org.jspecify.annotations.Nullable;

/** A {@link Clearance} as the table {@code xt} holds it. One of the first two columns is null. */
record ClearanceColumns(@Nullable Boolean covered, @Nullable Instant checkAt, boolean behindGap) {

  static ClearanceColumns of(Clearance clearance) {
    return switch (clearance) {
      case Clearance.Ready(var covered) -> new ClearanceColumns(covered, null, false);
      case Clearance.HeldBack(var checkAt, var gap) -> new ClearanceColumns(null, checkAt, gap);
    };
  }
}
