package network.superblock.api.gateway;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;

/**
 * A signed preconfirmation, which is a sequencer's promise of one L2 block.
 *
 * @param hash the Keccak-256 of the SSZ-encoded preconfirmation
 * @param blockNumber the number of the promised block
 * @param timestamp the promised block's timestamp, in Unix seconds
 * @param submissionWindowEnd when the sequencer's slot ends, in Unix seconds
 * @param eop end of preconfirmation: whether the sequencer hands over after this block
 * @param rawTxListHash the Keccak-256 of the compressed transaction list; all zeros if there is
 *     none
 * @param parentPreconfirmationHash the {@code hash} of the preconfirmation before this one
 * @param signer the address of the key that signed it
 * @param signed the SSZ-encoded {@code SignedCommitment}, 382 bytes in 0x-hex
 */
public record CommitmentView(
    Hash32 hash,
    BigInteger blockNumber,
    BigInteger timestamp,
    BigInteger submissionWindowEnd,
    boolean eop,
    Hash32 rawTxListHash,
    Hash32 parentPreconfirmationHash,
    Address signer,
    String signed) {}
