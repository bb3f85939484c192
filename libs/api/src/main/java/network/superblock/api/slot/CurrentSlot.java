package network.superblock.api.slot;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.superblock.protocol.Slot;
import network.superblock.protocol.Term;

/**
 * The slot in progress, and the current leader.
 *
 * @param now the time on the responding replica's clock
 * @param genesis when slot 1 started
 * @param slotDuration the length of a slot in ISO 8601, such as {@code PT12S}
 * @param slotNow the slot that the clock shows, or 0 before genesis; once it is sealed, {@code
 *     slot} is one ahead
 * @param term the number of the present leadership, which grows with each new one
 * @param leader the name of the replica that leads; {@code none} until one is known
 * @param replica the responding replica's role: {@code CATCHING_UP}, {@code FOLLOWING}, {@code
 *     CLAIMING} or {@code LEADING}
 * @param slot the slot that was opened last; {@code null} before the first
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
