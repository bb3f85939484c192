package network.superblock.api.sequencer;

import org.jspecify.annotations.Nullable;

/**
 * A request to switch an OP Stack sequencer's participation in xTs.
 *
 * @param mode {@code off}, {@code observe} or {@code on}
 * @param force whether to leave {@code on} without waiting for committed xTs, which this rollup may
 *     then never execute; absent for {@code false}
 */
public record ModeRequest(String mode, @Nullable Boolean force) {}
