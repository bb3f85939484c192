package network.superblock.protocol.message.settlement;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.vote.CommitProof;

/**
 * The state of settlement. Each slot's first record carries it, so reading can start at any slot.
 *
 * @param number the last superblock's number
 * @param hash the last superblock's hash
 * @param built the slot that produced the last superblock; 0 before the first
 * @param sealed the last sealed slot
 * @param closed the last closed slot: {@code sealed}, or the slot before it
 * @param rollups every rollup that ever took part
 * @param unsettled the committed xTs that are not yet in a superblock
 * @param rollBacks the rollbacks that have been applied, and what remains to be settled again
 * @param suspended the rollup pairs that may run no xTs because their mailbox roots may differ,
 *     each mapped to its members that have reset their roots since the suspension
 * @param commits the signed commit votes of xTs that still await inclusion, for a sequencer that
 *     missed their decisions
 * @param undecided the pre-committed instances that await their decision
 */
public record Ledger(
    SuperblockNumber number,
    Hash32 hash,
    Slot built,
    Slot sealed,
    Slot closed,
    SortedMap<ChainId, RollupLedger> rollups,
    SortedMap<InstanceId, CommittedBundle> unsettled,
    RollBacks rollBacks,
    SortedMap<ChainPair, SortedSet<ChainId>> suspended,
    SortedMap<InstanceId, CommitProof> commits,
    SortedMap<InstanceId, UndecidedInstance> undecided) {

  public Ledger {
    if (closed.isAfter(sealed)) {
      throw new IllegalArgumentException("slot " + closed + " was closed before it was sealed");
    }
    rollups = Collections.unmodifiableSortedMap(new TreeMap<>(rollups));
    unsettled = Collections.unmodifiableSortedMap(new TreeMap<>(unsettled));
    suspended = Collections.unmodifiableSortedMap(new TreeMap<>(suspended));
    commits = Collections.unmodifiableSortedMap(new TreeMap<>(commits));
    undecided = Collections.unmodifiableSortedMap(new TreeMap<>(undecided));
  }

  /** Creates a settlement state with no rollbacks, suspended pairs or votes. */
  public Ledger(
      SuperblockNumber number,
      Hash32 hash,
      Slot built,
      Slot sealed,
      Slot closed,
      SortedMap<ChainId, RollupLedger> rollups,
      SortedMap<InstanceId, CommittedBundle> unsettled) {
    this(
        number,
        hash,
        built,
        sealed,
        closed,
        rollups,
        unsettled,
        RollBacks.NONE,
        Collections.emptySortedMap(),
        Collections.emptySortedMap(),
        Collections.emptySortedMap());
  }

  /** Returns the pre-committed instance that involves the rollup. There is at most one. */
  public Optional<UndecidedInstance> undecidedOn(ChainId chain) {
    return undecided.values().stream().filter(it -> it.chains().contains(chain)).findFirst();
  }

  /** Returns the settlement state at genesis, before the first slot. */
  public static Ledger genesis(Hash32 genesisHash) {
    var none = new Slot(0);
    return new Ledger(
        new SuperblockNumber(0),
        genesisHash,
        none,
        none,
        none,
        Collections.emptySortedMap(),
        Collections.emptySortedMap());
  }
}
