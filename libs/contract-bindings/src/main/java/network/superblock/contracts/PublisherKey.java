package network.superblock.contracts;

import network.superblock.ethereum.Address;

/** A key that may sign for a role; a role may have several, for rotation and replicas. */
public record PublisherKey(PublisherRole role, Address key) {

  static PublisherKey of(AbiValues values) {
    return new PublisherKey(PublisherRole.of(values.number()), values.address());
  }
}
