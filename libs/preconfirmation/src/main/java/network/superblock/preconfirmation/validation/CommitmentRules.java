package network.superblock.preconfirmation.validation;

import static network.superblock.preconfirmation.validation.ValidationOutcome.ignored;
import static network.superblock.preconfirmation.validation.ValidationOutcome.invalid;
import static network.superblock.preconfirmation.validation.ValidationOutcome.pending;
import static network.superblock.preconfirmation.validation.ValidationOutcome.valid;
import static network.superblock.preconfirmation.validation.ValidationOutcome.validLocally;

import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.lookahead.SlotAssignment;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.KnownCommitment;

/**
 * Validates preconfirmation commitments: their format, signer, timing and parent block. Only a
 * malformed one counts against the peer that sent it. Taiko's client forwards every commitment with
 * a valid signature, and checks the rest afterwards.
 */
public record CommitmentRules(
    SdkConfig config, Lookahead lookahead, LinkRule links, InstantSource clock) {

  /** A preconfirmed block's timestamp may be up to one L1 slot ahead of this node's clock. */
  private static final Duration AHEAD = Duration.ofSeconds(12);

  /** Runs the checks of a preconfirmation that need neither its signer nor its parent. */
  public ValidationOutcome validateFormat(SignedCommitment signed) {
    var preconfirmation = signed.preconfirmation();
    if (!preconfirmation.eop() && !preconfirmation.namesTxList()) {
      return invalid(ValidationReason.PRECONF_BASIC);
    }
    return signed.commitment().slasherAddress().equals(config.slasher())
        ? valid()
        : ignored(ValidationReason.SLASHER_MISMATCH);
  }

  /**
   * Validates a well-formed preconfirmation against the last L1-confirmed block, the signer
   * schedule and its parent.
   *
   * @param parent the parent block's preconfirmation, if known
   */
  public ValidationOutcome validate(
      KnownCommitment child, Optional<KnownCommitment> parent, Optional<ConfirmedTip> tip) {
    if (tip.isPresent() && !child.blockNumber().isAfter(tip.get().blockNumber())) {
      return ignored(ValidationReason.STALE);
    }
    var slot = validateSchedule(child);
    if (!slot.isValid()) {
      return slot;
    }
    var link = validateLink(child.preconfirmation(), parent, tip);
    return link.isValid() ? slot : link;
  }

  /** Checks a preconfirmation's signer and timing against the signer schedule. */
  public ValidationOutcome validateSchedule(KnownCommitment commitment) {
    var promised = commitment.preconfirmation();
    var slot = lookahead.assignmentOf(promised.timestamp(), promised.submissionWindowEnd());
    var outcome =
        switch (slot) {
          case SlotAssignment.Unknown _ -> pending(ValidationReason.MISSING_SCHEDULE);
          case SlotAssignment.Impossible _ -> ignored(ValidationReason.WRONG_SLOT_SIGNER);
          case SlotAssignment.Known(var signer, var _) when !signer.equals(commitment.signer()) ->
              ignored(ValidationReason.WRONG_SLOT_SIGNER);
          case SlotAssignment.Known known -> validateTime(known, promised);
        };
    var soft = config.rules().gossipsubValidationSoftFail();
    return soft && outcome.status() == ValidationOutcome.Status.IGNORED
        ? pending(outcome.reason())
        : outcome;
  }

  private ValidationOutcome validateTime(SlotAssignment.Known slot, Preconfirmation promised) {
    var drift = slot.windowEnd().value().subtract(promised.submissionWindowEnd().value()).abs();
    var grace = BigInteger.valueOf(config.rules().executorSlotGrace().toSeconds());
    if (drift.compareTo(grace) > 0) {
      return ignored(ValidationReason.SLOT_DRIFT);
    }
    // Defer a preconfirmation with a future timestamp. If accepted, it would become the node's head
    // and outrank all blocks of the current slot.
    if (isAhead(promised)) {
      return pending(ValidationReason.MISSING_SCHEDULE);
    }
    return drift.signum() == 0 ? valid() : validLocally(ValidationReason.SLOT_GRACE);
  }

  private boolean isAhead(Preconfirmation promised) {
    var latest = clock.instant().plus(AHEAD).getEpochSecond();
    return promised.timestamp().isAfter(UInt256.of(Math.max(latest, 0)));
  }

  private ValidationOutcome validateLink(
      Preconfirmation child, Optional<KnownCommitment> parent, Optional<ConfirmedTip> tip) {
    var namesNoParent = child.parentPreconfirmationHash().equals(Hash32.ZERO);
    if (namesNoParent && child.blockNumber().isZero()) {
      return valid();
    }
    if (parent.isPresent()) {
      return validateAgainstParent(parent.get().preconfirmation(), child);
    }
    // The parent is not stored. The preconfirmation can still be valid if it directly follows the
    // last block confirmed on L1.
    var followsTip = tip.filter(t -> t.blockNumber().next().equals(child.blockNumber()));
    if (followsTip.isEmpty()) {
      return pending(ValidationReason.MISSING_PARENT);
    }
    var named = followsTip.get().preconfirmation();
    return namesNoParent || named.isEmpty() || named.get().equals(child.parentPreconfirmationHash())
        ? valid()
        : ignored(ValidationReason.PARENT_HASH_MISMATCH);
  }

  private ValidationOutcome validateAgainstParent(Preconfirmation parent, Preconfirmation child) {
    var isNext = parent.blockNumber().next().equals(child.blockNumber());
    var afterEop =
        config.rules().sameNumberAfterEop()
            && parent.eop()
            && !parent.namesTxList()
            && parent.blockNumber().equals(child.blockNumber());
    if (!isNext && !afterEop) {
      return ignored(ValidationReason.BLOCK_NUMBER);
    }
    return links.allows(parent, child) ? valid() : ignored(ValidationReason.BLOCK_PARAMS);
  }
}
