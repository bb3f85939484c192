package network.superblock.superblock.domain;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;

/**
 * The database's record of the superblocks and of their rollbacks on L1.
 *
 * @param base the last final superblock, or genesis
 * @param candidates the consecutive later superblocks, except those that were rolled back
 * @param rollBacks how many rollbacks are final on L1 and recorded in the database
 * @param hold whether publishing is paused for a rollback that is not final yet
 * @param followed the L1 block up to which all contract events are final and processed
 */
public record StoredSettlement(
    SuperblockRef base,
    SortedMap<SuperblockNumber, UnfinalizedSuperblock> candidates,
    long rollBacks,
    RollBackHold hold,
    long followed) {

  public record SuperblockRef(SuperblockNumber number, Hash32 hash) {}

  public StoredSettlement {
    candidates = Collections.unmodifiableSortedMap(new TreeMap<>(candidates));
    var expected = base.number().next();
    for (var number : candidates.keySet()) {
      if (!number.equals(expected)) {
        throw new IllegalArgumentException(
            "superblock " + expected + " is missing before " + number);
      }
      expected = expected.next();
    }
  }

  /** Returns a superblock's hash; empty if unknown or older than the last finalized one. */
  Optional<Hash32> hashOf(SuperblockNumber number) {
    return number.equals(base.number())
        ? Optional.of(base.hash())
        : Optional.ofNullable(candidates.get(number)).map(UnfinalizedSuperblock::hash);
  }

  /** Returns the highest superblock that is known and not rolled back. */
  public SuperblockNumber highest() {
    return candidates.isEmpty() ? base.number() : candidates.lastKey();
  }

  boolean isHeld() {
    return hold instanceof RollBackHold.Held;
  }
}
