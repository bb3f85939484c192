package network.superblock.superblock.domain;

import java.util.List;
import network.superblock.protocol.SuperblockNumber;

/** The result of comparing the superblocks on L1 with those in the database. */
public sealed interface ReviewResult {

  /** L1 is consistent with the database. Applying the changes in order updates the database. */
  record Agreed(List<L1Change> changes) implements ReviewResult {
    public Agreed {
      changes = List.copyOf(changes);
    }

    /**
     * Lists the superblock rollbacks newly finalized on L1. If there are any, the database must be
     * compared with L1 again before publishing.
     */
    public List<L1Change.RolledBack> rollBacks() {
      return changes.stream()
          .filter(L1Change.RolledBack.class::isInstance)
          .map(L1Change.RolledBack.class::cast)
          .toList();
    }
  }

  /**
   * L1 has superblocks that this service has not yet read from the slot topic. The service applies
   * the changes to known superblocks and publishes nothing.
   */
  record Ahead(List<L1Change> changes, SuperblockNumber unknown) implements ReviewResult {
    public Ahead {
      changes = List.copyOf(changes);
    }
  }

  /** L1 contradicts the stored superblocks, so publishing must stop. */
  record Disagreed(SuperblockNumber at, String reason) implements ReviewResult {}
}
