package network.superblock.api.slot;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;

/**
 * One rollup.
 *
 * @param active whether it is registered as active from its starting slot on
 * @param inCurrentSlot whether it takes part in the slot in progress
 */
public record RollupReport(
    ChainId chainId,
    RollupKind kind,
    Address admin,
    boolean active,
    boolean inCurrentSlot,
    Slot startingSlot,
    BlockRef anchor,
    Address sequencer,
    Address coordinator,
    Address mailbox,
    String endpoint) {}
