package network.superblock.api.sequencer;

import org.jspecify.annotations.Nullable;

/**
 * Asks for a mode.
 *
 * @param mode {@code off}, {@code observe} or {@code on}
 * @param force leaves {@code on} without waiting for committed xTs, which may break them
 */
public record ModeRequest(@Nullable String mode, @Nullable Boolean force) {}
