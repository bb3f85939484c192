package network.superblock.preconfirmation.storage;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;

/**
 * A preconfirmation commitment whose signer was recovered.
 *
 * @param hash the preconfirmation's hash, which is its id and its children's parent hash
 * @param signed the commitment with its canonical (low-s) signature
 */
public record KnownCommitment(Hash32 hash, Address signer, SignedCommitment signed) {

  public static KnownCommitment of(Address signer, SignedCommitment canonical) {
    return new KnownCommitment(canonical.preconfirmation().hash(), signer, canonical);
  }

  public Preconfirmation preconfirmation() {
    return signed.preconfirmation();
  }

  public UInt256 blockNumber() {
    return preconfirmation().blockNumber();
  }

  /** Returns the key for detecting equivocation: the signer, slot end and block number. */
  public PromiseKey promise() {
    return new PromiseKey(signer, preconfirmation().submissionWindowEnd(), blockNumber());
  }

  public Hash32 parent() {
    return preconfirmation().parentPreconfirmationHash();
  }
}
