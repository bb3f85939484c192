package network.superblock.xtqueue.domain.mempool;

/** Why the queue refuses a request. The names are part of the API. */
public enum AdmissionRefusal {
  SINGLE_CHAIN,
  CHAIN_NAMED_TWICE,
  EMPTY_LEG,
  /** No rollup of this chain ID is registered. */
  UNKNOWN_CHAIN,
  /** The rollup is registered but currently inactive. */
  INACTIVE_CHAIN,
  /** xTs between two of the xT's rollups are suspended until their admins resume them. */
  PAIR_SUSPENDED,
  /** A transaction does not decode or its signature is invalid. */
  MALFORMED_TRANSACTION,
  WRONG_CHAIN,
  TOO_LARGE,
  TOO_MANY_CHAINS,
  TOO_MANY_TRANSACTIONS,
  /** A gas limit is below the transaction's intrinsic gas. */
  GAS_TOO_LOW,
  /** The gas limits of one leg add up to more than a leg may have. */
  GAS_TOO_HIGH,
  /** A fee cap is below the base fee, or below the transaction's own tip. */
  FEE_TOO_LOW,
  /** A balance does not cover the gas of all the signer's xTs. */
  INSUFFICIENT_FUNDS,
  NONCE_TOO_LOW,
  NONCE_TOO_HIGH,
  /** Another xT uses the same nonce and cannot be replaced. The nonce is free if that xT fails. */
  NONCE_TAKEN,
  /** The xT reuses a waiting xT's nonce, without the 10 % higher tip needed to replace it. */
  REPLACEMENT_UNDERPRICED,
  QUEUE_FULL,
  /** Too many xTs are waiting for these rollups. */
  OVERLOADED,
  /** One of the signers has too many xTs waiting. */
  SIGNER_LIMIT,
  /** Not every transaction carries the xT's binding. */
  UNBOUND,
  /** The binding's deadline is past or more than an hour away. */
  BAD_DEADLINE,
  ADMISSION_PAUSED
}
