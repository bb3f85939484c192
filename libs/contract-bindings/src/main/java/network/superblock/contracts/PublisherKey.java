package network.superblock.contracts;

import network.superblock.ethereum.Address;

/**
 * A signing key of one of the shared services. Each may have several, for rotation and replicas.
 */
public record PublisherKey(PublisherRole role, Address key) {

  static PublisherKey of(AbiValues values) {
    return new PublisherKey(PublisherRole.of(values.number()), values.address());
  }
}
