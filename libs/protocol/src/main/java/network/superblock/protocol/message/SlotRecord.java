package network.superblock.protocol.message;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.Decision;

/** A record of the slot topic, which is the publisher's log and orders the whole protocol. */
public sealed interface SlotRecord extends ProtocolMessage {

  /** A candidate takes the lead; the first claim of a term in log order wins. */
  record LeaderClaim(Term term, String leader) implements SlotRecord {}

  /** A record that belongs to one slot. Only claims do not. */
  sealed interface InSlot extends SlotRecord {
    Slot slot();
  }

  /** A slot starts. */
  sealed interface Opens extends InSlot {
    SlotOpening opening();

    @Override
    default Slot slot() {
      return opening().slot();
    }
  }

  record StartSlot(SlotOpening opening) implements Opens {}

  /**
   * A slot starts after a settlement rollback: superblocks are void, and what they held is
   * unsettled again in the opening's ledger. No rollup's chain goes back.
   *
   * @param lastVoid the last void superblock; the first one follows the ledger's
   * @param xts the xTs of the void superblocks
   */
  record RollBackAndStartSlot(SlotOpening opening, SuperblockNumber lastVoid, SortedSet<XtId> xts)
      implements Opens {

    public RollBackAndStartSlot {
      xts = Collections.unmodifiableSortedSet(new TreeSet<>(xts));
    }
  }

  /** A record about one instance. */
  sealed interface OfInstance extends InSlot {
    InstanceId instance();

    @Override
    default Slot slot() {
      return instance().slot();
    }
  }

  /** An instance starts. */
  record StartSc(InstanceId instance, Bundle bundle) implements OfInstance {}

  /**
   * The publisher has read a withdrawal in time: the rollup's votes up to the number count no more,
   * and it may vote again.
   */
  record VoteReleased(InstanceId instance, ChainId chain, VoteNumber number)
      implements OfInstance {}

  /** The one decision on an instance, and so on all xTs of its bundle. */
  record Decided(InstanceId instance, List<XtId> xts, Decision decision) implements OfInstance {

    public Decided {
      xts = List.copyOf(xts);
    }

    /**
     * Says whether the xTs just run again. A 0 counts against an xT only if it ran alone, on the
     * state for which it was planned, and no clock has decided.
     */
    public boolean putsOff() {
      return decision instanceof Decision.Abort abort
          && (xts.size() > 1 || abort.isForStalePlan() || abort.isForSlowTrial());
    }
  }

  /**
   * A rollup has owed committed xTs for too long, so its partners settle without it. The block
   * store breaks those xTs if the rollup has left the network.
   *
   * @param instance the last of those xTs
   * @param hasLeft whether the registry no longer lists the rollup as active
   */
  record XtsOverdue(InstanceId instance, ChainId chain, boolean hasLeft) implements OfInstance {}

  /**
   * The slot takes no xT any more; the next one starts with the next record.
   *
   * @param includedXts the xTs decided 1 in it, in sequence order
   */
  record RequestSeal(Slot slot, List<XtId> includedXts) implements InSlot {

    public RequestSeal {
      includedXts = List.copyOf(includedXts);
    }
  }

  /**
   * Everything decided up to a sealed slot is settled, as far as its blocks are there.
   *
   * @param leftOut rollups whose settled head stays where it is: they have not delivered a block
   *     with an xT of the slot or an earlier one, or share an unsettled xT with such a rollup
   */
  record SlotClosed(Slot slot, Outcome outcome, SortedSet<ChainId> leftOut) implements InSlot {

    public SlotClosed {
      leftOut = Collections.unmodifiableSortedSet(new TreeSet<>(leftOut));
    }
  }

  sealed interface Outcome {

    /**
     * The slot made a superblock.
     *
     * @param heads the rollups whose settled head moved, each with all of its mailbox's roots
     * @param xts the xTs that it settles
     * @param suspended the pairs whose mailbox roots need not agree
     */
    record Built(
        SuperblockNumber number,
        Hash32 hash,
        Hash32 parentHash,
        SortedMap<ChainId, ChainHead> heads,
        SortedMap<InstanceId, CommittedBundle> xts,
        SortedSet<ChainPair> suspended)
        implements Outcome {

      public Built {
        if (heads.isEmpty()) {
          throw new IllegalArgumentException("a superblock holds a block");
        }
        heads = Collections.unmodifiableSortedMap(new TreeMap<>(heads));
        xts = Collections.unmodifiableSortedMap(new TreeMap<>(xts));
        suspended = Collections.unmodifiableSortedSet(new TreeSet<>(suspended));
      }

      /** Makes a superblock while no pair is suspended. */
      public Built(
          SuperblockNumber number,
          Hash32 hash,
          Hash32 parentHash,
          SortedMap<ChainId, ChainHead> heads,
          SortedMap<InstanceId, CommittedBundle> xts) {
        this(number, hash, parentHash, heads, xts, Collections.emptySortedSet());
      }
    }

    /** No superblock is built: no xT settles, and the last superblock is still recent. */
    record NothingToSettle() implements Outcome {}
  }
}
