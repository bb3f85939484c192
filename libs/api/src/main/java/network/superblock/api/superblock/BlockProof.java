package network.superblock.api.superblock;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;

/**
 * The proof that a superblock holds a rollup's block. It has the arguments of the settlement
 * contract's {@code verifyL2Block}, which accepts them once the superblock is on L1.
 *
 * @param status the superblock's status; it is on L1 if that is {@code INCLUDED} or {@code
 *     FINALIZED}
 * @param settlement the settlement contract on L1
 * @param blocksRoot the superblock's Merkle root, to which the proof leads
 * @param block the proven block, which is the rollup's last one that the superblock settles
 * @param proof the sibling hashes, from the leaf to the root
 */
public record BlockProof(
    SuperblockNumber superblock,
    Hash32 superblockHash,
    SuperblockState status,
    Address settlement,
    Hash32 blocksRoot,
    SuperblockReport.RollupBlock block,
    List<Hash32> proof) {}
