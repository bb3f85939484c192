package network.superblock.preconfirmation.storage;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A block that a signer promises in a slot. Two different ones are an equivocation. */
public record PromiseKey(Address signer, UInt256 windowEnd, UInt256 blockNumber) {}
