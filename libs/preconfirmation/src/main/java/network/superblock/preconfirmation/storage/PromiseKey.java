package network.superblock.preconfirmation.storage;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A signer, slot and block number. Two commitments with the same key are an equivocation. */
public record PromiseKey(Address signer, UInt256 windowEnd, UInt256 blockNumber) {}
