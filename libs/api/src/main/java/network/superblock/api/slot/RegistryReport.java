package network.superblock.api.slot;

import java.util.List;
import network.superblock.protocol.message.settlement.L1BlockRef;

/**
 * The registry of rollups on L1.
 *
 * @param at the finalized L1 block at which it was read
 * @param rollups all registered rollups, also those that are no longer active
 */
public record RegistryReport(L1BlockRef at, List<RollupReport> rollups) {}
