package network.superblock.api.slot;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;

/**
 * The slot in progress.
 *
 * @param genesis when slot 1 started
 * @param slotNow the slot that the clock shows; in its last third the log is one ahead
 * @param slot the last slot of the log; absent before the first
 */
public record CurrentSlot(
    Instant now,
    Instant genesis,
    Duration slotDuration,
    Slot slotNow,
    Term term,
    String leader,
    String replica,
    Optional<SlotReport> slot) {}
