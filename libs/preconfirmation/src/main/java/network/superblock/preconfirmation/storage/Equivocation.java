package network.superblock.preconfirmation.storage;

import network.superblock.preconfirmation.ssz.SignedCommitment;

/** Proof that a signer committed to two different blocks with the same number in one slot. */
public record Equivocation(PromiseKey promise, SignedCommitment first, SignedCommitment second) {}
