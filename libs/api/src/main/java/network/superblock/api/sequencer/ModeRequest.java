package network.superblock.api.sequencer;

import org.jspecify.annotations.Nullable;

/**
 * A request to switch the sequencer's mode.
 *
 * @param mode {@code off}, {@code observe} or {@code on}
 * @param force whether to leave {@code on} without waiting for committed xTs, which may break them;
 *     absent for {@code false}
 */
public record ModeRequest(String mode, @Nullable Boolean force) {}
