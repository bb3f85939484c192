package network.superblock.preconfirmation.storage;

import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.ssz.UInt256;

/** A signer, slot and block number, for which at most one preconfirmation may be signed. */
public record PromiseKey(Address signer, UInt256 windowEnd, UInt256 blockNumber) {}
