package network.superblock.api.superblock;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;

/**
 * The proof that a superblock holds a rollup's block: the arguments of the settlement contract's
 * {@code verifyL2Block}, which says yes once the superblock is on L1.
 *
 * @param settlement the contract on L1
 * @param blocksRoot what the proof leads to
 * @param proof siblings from the leaf to the root
 */
public record BlockProof(
    SuperblockNumber superblock,
    Hash32 superblockHash,
    SuperblockState status,
    Address settlement,
    Hash32 blocksRoot,
    SuperblockReport.RollupBlock block,
    List<Hash32> proof) {}
