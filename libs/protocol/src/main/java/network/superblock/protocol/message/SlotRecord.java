package network.superblock.protocol.message;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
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
import network.superblock.protocol.message.settlement.UndecidedInstance;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.termination.Statements;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;

/** A record of the slot topic, the slot service's Kafka log that orders the protocol. */
public sealed interface SlotRecord extends ProtocolMessage {

  /** A replica claims leadership. The first claim of a term in log order wins. */
  record LeaderClaim(Term term, String leader) implements SlotRecord {}

  /** A slot topic record that belongs to one slot: any except a leadership claim. */
  sealed interface InSlot extends SlotRecord {
    Slot slot();
  }

  /** A record with which the leader starts a new slot. */
  sealed interface Opens extends InSlot {
    SlotOpening opening();

    @Override
    default Slot slot() {
      return opening().slot();
    }
  }

  record StartSlot(SlotOpening opening) implements Opens {}

  /**
   * Starts a slot after L1 has rolled back superblocks, or superblock-service has refused one. All
   * superblocks after the one in the opening's ledger are void. The rollups keep their blocks, but
   * the blocks and xTs of those superblocks must settle again.
   *
   * @param lastVoid the number of the last void superblock
   */
  record RollBackAndStartSlot(SlotOpening opening, SuperblockNumber lastVoid) implements Opens {}

  /** A record about one instance, that is, one two-phase commit of a bundle. */
  sealed interface OfInstance extends InSlot {
    InstanceId instance();

    @Override
    default Slot slot() {
      return instance().slot();
    }
  }

  /**
   * Starts the two-phase commit of a bundle.
   *
   * @param signature present if the bundle's two sequencers may finish the instance without the
   *     leader. It signs the {@link #statement}, and has no bytes until the record is signed
   */
  record StartSc(InstanceId instance, Bundle bundle, Optional<Bytes> signature)
      implements OfInstance {

    /** Starts an instance that only the leader can finish. */
    public StartSc(InstanceId instance, Bundle bundle) {
      this(instance, bundle, Optional.empty());
    }

    /** Starts an instance as a leader does: with two rollups, their sequencers may finish it. */
    public static StartSc of(InstanceId instance, Bundle bundle) {
      return new StartSc(
          instance, bundle, Optional.of(Bytes.EMPTY).filter(_ -> bundle.chains().size() == 2));
    }

    public Hash32 statement() {
      return Statements.ofStart(instance, bundle.hash(), bundle.chains());
    }
  }

  /**
   * The leader has counted the votes for a commit, and will no longer abort the instance by itself.
   * It decides on the first {@link PreCommitResponse}, in any slot. See docs/spec/termination.md.
   *
   * @param signature signs the {@link #statement}; empty until the record is signed
   */
  record PreCommit(InstanceId instance, List<XtId> xts, Decision.Commit commit, Bytes signature)
      implements OfInstance {

    public PreCommit {
      xts = List.copyOf(xts);
    }

    /** Creates an unsigned pre-commit. */
    public PreCommit(InstanceId instance, List<XtId> xts, Decision.Commit commit) {
      this(instance, xts, commit, Bytes.EMPTY);
    }

    /** Repeats the pre-commit of an instance in the ledger, without a signature. */
    public PreCommit(UndecidedInstance undecided) {
      this(undecided.instance(), undecided.xts(), undecided.commit());
    }

    public UndecidedInstance asUndecided() {
      return new UndecidedInstance(instance, xts, commit);
    }

    public PreCommit signed(Bytes by) {
      return new PreCommit(instance, xts, commit, by);
    }

    public SortedSet<ChainId> chains() {
      return asUndecided().chains();
    }

    public Hash32 bundleHash() {
      return Bundle.hashOf(chains(), xts);
    }

    public Hash32 statement() {
      return Statements.ofPreCommit(instance, bundleHash(), CommitProof.of(commit));
    }

    /** Returns the decision that follows an ack. */
    public Decided asDecided() {
      return new Decided(instance, xts, commit);
    }
  }

  /**
   * The leader's confirmation that a rollup has withdrawn its vote before the bundle was decided.
   * The rollup's votes up to the given vote number no longer count, and it may vote again.
   */
  record VoteReleased(InstanceId instance, ChainId chain, VoteNumber number)
      implements OfInstance {}

  /** The final commit or abort decision on a bundle instance and all of its xTs. */
  record Decided(InstanceId instance, List<XtId> xts, Decision decision) implements OfInstance {

    public Decided {
      xts = List.copyOf(xts);
    }

    /**
     * Returns true if the bundle aborted but its xTs will be retried. They are retried if the
     * bundle had several xTs, was planned on an outdated state, or took too long to execute.
     */
    public boolean defersXts() {
      return decision instanceof Decision.Abort abort
          && (xts.size() > 1 || abort.isForStalePlan() || abort.isForSlowTrial());
    }
  }

  /**
   * A rollup has not included committed xTs in time, so the other rollups settle without it.
   *
   * @param instance the latest committed bundle that the rollup is late to include
   * @param hasLeft whether the rollup has left the network according to the registry. If so, the
   *     block store declares that the rollup will never execute those xTs
   */
  record XtsOverdue(InstanceId instance, ChainId chain, boolean hasLeft) implements OfInstance {}

  /**
   * Seals the slot: it accepts no more xTs, and the next record starts the next slot.
   *
   * @param includedXts the xTs committed in the slot so far, in sequence order
   */
  record RequestSeal(Slot slot, List<XtId> includedXts) implements InSlot {

    public RequestSeal {
      includedXts = List.copyOf(includedXts);
    }
  }

  /**
   * Closes a sealed slot, and states what it settles. A committed xT settles once the block store
   * has accepted its block on each of its rollups.
   *
   * @param leftOut the rollups that do not settle in this slot. Each has yet to deliver the block
   *     for a committed xT, or shares an unsettled xT with a rollup that is left out
   */
  record SlotClosed(Slot slot, Outcome outcome, SortedSet<ChainId> leftOut) implements InSlot {

    public SlotClosed {
      leftOut = Collections.unmodifiableSortedSet(new TreeSet<>(leftOut));
    }
  }

  sealed interface Outcome {

    /**
     * The outcome of a slot that produced a superblock.
     *
     * @param heads the newly settled head of each rollup that advanced, with its mailbox roots
     * @param xts the xTs that the superblock settles
     * @param suspended the pairs of rollups that run no xTs with each other, because their mailbox
     *     roots may disagree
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

      /** Creates the outcome of a slot that built a superblock, with no suspended rollup pairs. */
      public Built(
          SuperblockNumber number,
          Hash32 hash,
          Hash32 parentHash,
          SortedMap<ChainId, ChainHead> heads,
          SortedMap<InstanceId, CommittedBundle> xts) {
        this(number, hash, parentHash, heads, xts, Collections.emptySortedSet());
      }
    }

    /** The slot built no superblock, because it had no xT to settle and the last one is recent. */
    record NothingToSettle() implements Outcome {}
  }
}
