package network.superblock.superblock.l1;

import network.superblock.contracts.Revert;

/** The result of estimating gas for a transaction that publishes superblocks. */
public sealed interface GasEstimateResult {

  /** The publication would succeed now and use this much gas. */
  record Estimated(long gas) implements GasEstimateResult {}

  /** The settlement contract would currently revert the transaction. */
  record Reverts(Revert reason) implements GasEstimateResult {}
}
