package network.superblock.api.slot;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;

/**
 * A rollup's entry in the registry.
 *
 * @param kind who decides when its blocks are due: the sequencer's clock, or op-node, which may
 *     also replace blocks
 * @param admin the only account that may change its keys
 * @param active whether it is registered to take part from {@code startingSlot} on; {@code false}
 *     once it was deactivated
 * @param inCurrentSlot whether it takes part in the slot in progress
 * @param startingSlot the first slot that it takes part in
 * @param anchor the block after which the network follows it
 * @param sequencer the address of its sequencer's signing key
 * @param coordinator the account that may deliver messages to its mailbox
 * @param mailbox the address of its mailbox contract
 * @param endpoint the URL of its sequencer, as it was registered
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
