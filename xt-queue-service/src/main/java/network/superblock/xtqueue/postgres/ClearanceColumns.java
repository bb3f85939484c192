package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.xtqueue.domain.mempool.Clearance;
import org.jspecify.annotations.Nullable;

/**
 * The database columns that say whether a waiting xT is eligible for a bundle. An eligible xT has
 * {@code covered} set, and a blocked xT has {@code checkAt}, the time of its next nonce check.
 */
record ClearanceColumns(@Nullable Boolean covered, @Nullable Instant checkAt, boolean behindGap) {

  static ClearanceColumns of(Clearance clearance) {
    return switch (clearance) {
      case Clearance.Ready(var covered) -> new ClearanceColumns(covered, null, false);
      case Clearance.HeldBack(var checkAt, var gap) -> new ClearanceColumns(null, checkAt, gap);
    };
  }
}
