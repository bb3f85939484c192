package network.superblock.preconfirmation.storage;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.PreconfHead;

/**
 * The changes to the storage after a reorg of L1.
 *
 * @param gone commitments that are valid no more
 * @param waiting commitments that cannot be judged now, and what they wait for
 * @param since when these began to wait
 * @param head the highest block that still stands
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
