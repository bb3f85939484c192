package network.superblock.preconfirmation.validation;

import java.util.Locale;

/** Why a preconfirmation or transaction list was not accepted; {@code NONE} if it was. */
public enum ValidationReason {
  NONE,
  DECODE,
  OVERSIZE,
  BAD_SIGNATURE,
  PRECONF_BASIC,
  SLASHER_MISMATCH,
  WRONG_SLOT_SIGNER,
  SLOT_GRACE,
  SLOT_DRIFT,
  MISSING_SCHEDULE,
  MISSING_PARENT,
  PARENT_HASH_MISMATCH,
  BLOCK_NUMBER,
  BLOCK_PARAMS,
  STALE,

  DUPLICATE,
  /** The ECDSA signature is in high-s form, which anyone can derive from the low-s form. */
  MALLEATED,
  EQUIVOCATION,
  BACKPRESSURE,
  EMPTY_TXLIST,
  ZERO_HASH_TXLIST,
  TXLIST_TOO_LARGE,
  TXLIST_HASH_MISMATCH,
  /** The slot in which the preconfirmation had to be published has ended. */
  TOO_LATE;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
