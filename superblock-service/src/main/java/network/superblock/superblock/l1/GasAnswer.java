package network.superblock.superblock.l1;

import network.superblock.contracts.Revert;

/** The gas estimate for a publication. */
public sealed interface GasAnswer {

  /** The publication would succeed now and use this much gas. */
  record Estimated(long gas) implements GasAnswer {}

  /** The contract refuses it now. */
  record Reverts(Revert reason) implements GasAnswer {}
}
