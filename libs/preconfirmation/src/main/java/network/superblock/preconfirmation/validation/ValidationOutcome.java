package network.superblock.preconfirmation.validation;

import network.superblock.libp2p.gossip.api.Verdict;

/**
 * The result of validating a gossip message.
 *
 * @param penalize whether the peer that sent it is at fault
 * @param verdict whether gossipsub forwards the message
 */
public record ValidationOutcome(
    Status status, boolean penalize, ValidationReason reason, Verdict verdict) {

  public enum Status {
    /** The gossip message is valid, and the node stores it. */
    VALID,
    /** The preconfirmation is buffered until its parent or scheduled signer is known. */
    PENDING,
    /** The gossip message is dropped without penalizing the peer that sent it. */
    IGNORED,
    /** The gossip message is invalid, and the peer that sent it is penalized. */
    INVALID
  }

  public static ValidationOutcome valid() {
    return new ValidationOutcome(Status.VALID, false, ValidationReason.NONE, Verdict.ACCEPT);
  }

  /** Marks a gossip message to be stored but not forwarded, because peers might reject it. */
  public static ValidationOutcome validLocally(ValidationReason reason) {
    return new ValidationOutcome(Status.VALID, false, reason, Verdict.IGNORE);
  }

  public static ValidationOutcome pending(ValidationReason reason) {
    return new ValidationOutcome(Status.PENDING, false, reason, Verdict.IGNORE);
  }

  public static ValidationOutcome ignored(ValidationReason reason) {
    return new ValidationOutcome(Status.IGNORED, false, reason, Verdict.IGNORE);
  }

  /** Forwards a gossip message to peers without storing it, because this node already has it. */
  public static ValidationOutcome forwardOnly(ValidationReason reason) {
    return new ValidationOutcome(Status.IGNORED, false, reason, Verdict.ACCEPT);
  }

  public static ValidationOutcome invalid(ValidationReason reason) {
    return new ValidationOutcome(Status.INVALID, true, reason, Verdict.REJECT);
  }

  public boolean isValid() {
    return status == Status.VALID;
  }
}
