package network.superblock.preconfirmation.validation;

import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.RawTxList;

/** Validates the size and hash of transaction lists. */
public final class TxListRules {

  private TxListRules() {}

  public static ValidationOutcome validate(RawTxList list) {
    if (list.txList().isEmpty()) {
      return ValidationOutcome.invalid(ValidationReason.EMPTY_TXLIST);
    }
    if (list.hash().equals(Hash32.ZERO)) {
      return ValidationOutcome.invalid(ValidationReason.ZERO_HASH_TXLIST);
    }
    if (list.txList().size() > RawTxList.MAX_TXLIST) {
      return ValidationOutcome.invalid(ValidationReason.TXLIST_TOO_LARGE);
    }
    return list.matches()
        ? ValidationOutcome.valid()
        : ValidationOutcome.invalid(ValidationReason.TXLIST_HASH_MISMATCH);
  }
}
