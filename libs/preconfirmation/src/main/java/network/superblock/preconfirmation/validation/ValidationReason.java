package network.superblock.preconfirmation.validation;

import java.util.Locale;

/** Says why a message is not accepted, or {@code NONE} if it is. */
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
  ZERO_PARENT,
  PARENT_HASH_MISMATCH,
  BLOCK_NUMBER,
  BLOCK_PARAMS,
  STALE,

  DUPLICATE,
  /** The signature has a high s, which anyone can derive from the low one. */
  MALLEATED,
  EQUIVOCATION,
  BACKPRESSURE,
  EMPTY_TXLIST,
  ZERO_HASH_TXLIST,
  TXLIST_TOO_LARGE,
  TXLIST_HASH_MISMATCH,
  /** The commitment's slot is over. */
  TOO_LATE;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
