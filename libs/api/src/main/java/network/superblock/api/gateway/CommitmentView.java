package network.superblock.api.gateway;

import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;

/**
 * A commitment as callers see it.
 *
 * @param hash of its preconfirmation
 * @param signed the 382 bytes of the SSZ SignedCommitment in hex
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
