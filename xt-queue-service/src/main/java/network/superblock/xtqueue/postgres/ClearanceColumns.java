package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.xtqueue.domain.mempool.Clearance;
import org.jspecify.annotations.Nullable;

/**
 * The database columns that say whether a waiting xT is eligible for a bundle.
 *
 * @param covered whether reputation backs the xT; null if the xT is not eligible
 * @param checkAt when to recheck the xT's nonces; null if the xT is eligible
 */
record ClearanceColumns(@Nullable Boolean covered, @Nullable Instant checkAt, boolean behindGap) {

  static ClearanceColumns of(Clearance clearance) {
    return switch (clearance) {
      case Clearance.Ready(var covered) -> new ClearanceColumns(covered, null, false);
      case Clearance.HeldBack(var checkAt, var gap) -> new ClearanceColumns(null, checkAt, gap);
    };
  }
}
