package network.superblock.preconfirmation.storage;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A signer, slot and block number. Two preconfirmations that share them are equivocation. */
public record PromiseKey(Address signer, UInt256 windowEnd, UInt256 blockNumber) {}
