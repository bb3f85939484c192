package network.superblock.preconfirmation.storage;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.PreconfHead;

/**
 * The changes to the stored preconfirmation commitments after an L1 reorg.
 *
 * @param gone the commitments that are no longer valid
 * @param waiting the commitments that cannot be validated until their parent or their slot's signer
 *     is known
 * @param since the time from which the expiry of the waiting commitments is counted
 * @param head the highest block that is still valid
 */
public record ReorgChanges(
    Set<Hash32> gone,
    Map<Hash32, PendingCommitment.Missing> waiting,
    Instant since,
    PreconfHead head) {

  public ReorgChanges {
    gone = Set.copyOf(gone);
    waiting = Map.copyOf(waiting);
  }
}
