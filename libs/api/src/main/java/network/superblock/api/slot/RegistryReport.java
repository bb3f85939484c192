package network.superblock.api.slot;

import java.util.List;
import network.superblock.protocol.message.settlement.L1BlockRef;

/**
 * The registry as of a finalized L1 block.
 *
 * @param at that block
 */
public record RegistryReport(L1BlockRef at, List<RollupReport> rollups) {}
