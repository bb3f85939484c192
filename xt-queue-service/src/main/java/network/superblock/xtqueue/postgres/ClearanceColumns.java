package network.superblock.xtqueue.postgres;

import java.time.Instant;
import network.superblock.protocol.message.slot.Lane;
import network.superblock.protocol.queue.Clearance;
import org.jspecify.annotations.Nullable;

/** A {@link Clearance} as the table {@code xt} holds it. One of the two columns is null. */
record ClearanceColumns(@Nullable Lane lane, @Nullable Instant checkAt) {

  static ClearanceColumns of(Clearance clearance) {
    return switch (clearance) {
      case Clearance.Ready(var lane) -> new ClearanceColumns(lane, null);
      case Clearance.HeldBack(var checkAt) -> new ClearanceColumns(null, checkAt);
    };
  }
}
