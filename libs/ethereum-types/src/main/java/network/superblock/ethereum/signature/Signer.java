package network.superblock.ethereum.signature;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * Signs a service's Kafka records, with a local key or through a remote signer. A local key signs a
 * record's digest, and a remote signer the Keccak-256 of that digest. Readers accept both.
 */
public interface Signer {

  /** Returns the Ethereum address that the registry knows the key by. */
  Address address();

  /** Signs the digest. A remote signer hashes first, so it signs {@code keccak256(digest)}. */
  Signature sign(Hash32 digest);

  /** Signs {@code keccak256(content)}. A local key and a remote signer both sign this same hash. */
  Signature signHashOf(Bytes content);

  /** Returns a signer pinned to the current key, so a key rotation cannot occur mid-message. */
  default Signer current() {
    return this;
  }
}
