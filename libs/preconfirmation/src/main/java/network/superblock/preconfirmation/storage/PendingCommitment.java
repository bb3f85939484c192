package network.superblock.preconfirmation.storage;

import java.time.Instant;

/**
 * A commitment that cannot be validated yet.
 *
 * @param peer the id of the peer that sent it, for the limit of pending commitments per peer
 */
public record PendingCommitment(
    KnownCommitment commitment, Missing missing, String peer, Instant since) {

  public enum Missing {
    PARENT,
    SCHEDULE
  }

  public PendingCommitment waitingFor(Missing other) {
    return new PendingCommitment(commitment, other, peer, since);
  }
}
