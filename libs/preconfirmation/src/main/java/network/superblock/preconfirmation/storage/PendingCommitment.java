package network.superblock.preconfirmation.storage;

import java.time.Instant;

/**
 * A preconfirmation commitment whose parent or scheduled signer is not known yet.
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
