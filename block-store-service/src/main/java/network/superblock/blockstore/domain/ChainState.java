package network.superblock.blockstore.domain;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.BundleProgress.Owed;
import network.superblock.blockstore.domain.BundleProgress.VotedOn;
import network.superblock.blockstore.domain.ChainInput.Sent;
import network.superblock.blockstore.domain.validation.BlockValidity;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.block.ChainHead;

public sealed interface ChainState {

  ChainId chain();

  /** Returns the leadership term of the rollup's newest sequencer process. */
  Term term();

  /** Returns the blocks and candidate blocks that await a verdict, in arrival order. */
  List<Sent> waiting();

  /**
   * Returns the rollup's validation state, treating a block that is being re-executed as still
   * queued. Returns empty if the rollup is not tracked yet.
   */
  default Optional<Known> asKnown() {
    return switch (this) {
      case Unknown _ -> Optional.empty();
      case Known known -> Optional.of(known);
      case Executing executing -> Optional.of(executing.interrupted());
    };
  }

  static ChainState unknown(ChainId chain) {
    return new Unknown(chain, new Term(0), List.of());
  }

  /** The rollup has not appeared in any slot yet. */
  record Unknown(ChainId chain, Term term, List<Sent> waiting) implements ChainState {

    public Unknown {
      waiting = List.copyOf(waiting);
    }
  }

  /**
   * The validation state of a rollup that the block store tracks.
   *
   * @param since the block at which tracking began; only later blocks are validated
   * @param head the last accepted block, with all of its mailbox roots
   * @param next the lowest id that a two-phase commit can have if its start is still unread in
   *     Kafka
   * @param xts the bundles that are undecided, or committed but not yet in an accepted block
   * @param finalized the highest finalized block, at least {@code since}; no rewind goes below it
   * @param rewinds how many rewinds have dropped accepted blocks
   */
  record Known(
      ChainId chain,
      Term term,
      BlockNumber since,
      ChainHead head,
      InstanceId next,
      SortedMap<InstanceId, BundleProgress> xts,
      List<Sent> waiting,
      BlockNumber finalized,
      long rewinds)
      implements ChainState {

    public Known {
      xts = Collections.unmodifiableSortedMap(new TreeMap<>(xts));
      waiting = List.copyOf(waiting);
    }

    /** Returns the committed bundles that the rollup has yet to include in an accepted block. */
    SortedMap<InstanceId, Owed> owed() {
      var owed = new TreeMap<InstanceId, Owed>();
      xts.forEach((instance, progress) -> {
        if (progress instanceof Owed decided) {
          owed.put(instance, decided);
        }
      });
      return owed;
    }

    /**
     * Returns true if the rollup has voted on an undecided bundle, which may enter its next block.
     */
    boolean hasOpenVote() {
      return xts.values().stream().anyMatch(VotedOn.class::isInstance);
    }

    Known claimedIn(Term other) {
      return new Known(chain, other, since, head, next, xts, waiting, finalized, rewinds);
    }

    Known waitingFor(List<Sent> others) {
      return new Known(chain, term, since, head, next, xts, others, finalized, rewinds);
    }

    Known upTo(InstanceId reached) {
      return new Known(chain, term, since, head, reached, xts, waiting, finalized, rewinds);
    }

    Known with(InstanceId instance, BundleProgress progress) {
      var others = new TreeMap<>(xts);
      others.put(instance, progress);
      return new Known(chain, term, since, head, next, others, waiting, finalized, rewinds);
    }

    Known without(Set<InstanceId> ended) {
      var others = new TreeMap<>(xts);
      others.keySet().removeAll(ended);
      return new Known(chain, term, since, head, next, others, waiting, finalized, rewinds);
    }

    Known finalizedAt(BlockNumber block) {
      return new Known(chain, term, since, head, next, xts, waiting, block, rewinds);
    }

    Known rewoundTo(ChainHead base, SortedMap<InstanceId, BundleProgress> lost) {
      var all = new TreeMap<>(xts);
      all.putAll(lost);
      return new Known(chain, term, since, base, next, all, waiting, finalized, rewinds + 1);
    }

    Known extendedBy(ChainHead block) {
      var top = block.with(head.mailbox().updatedBy(block.mailbox()));
      return new Known(chain, term, since, top, next, xts, waiting, finalized, rewinds);
    }
  }

  /**
   * A rollup's validation state while the verifying client re-executes one of its blocks.
   *
   * @param known the rest of the state, including the other blocks that await validation
   * @param fault set if an OP rollup's block executed its xTs incorrectly. Such a block can still
   *     be accepted, but its xTs do not count as included
   */
  record Executing(Known known, Sent sent, Valid validity, Optional<BlockValidity.Invalid> fault)
      implements ChainState {

    @Override
    public ChainId chain() {
      return known.chain();
    }

    @Override
    public Term term() {
      return known.term();
    }

    @Override
    public List<Sent> waiting() {
      return Stream.concat(Stream.of(sent), known.waiting().stream()).toList();
    }

    /**
     * Returns the validation state to persist, in which the block that the verifying client is
     * executing is queued for validation again.
     */
    public Known interrupted() {
      return known.waitingFor(waiting());
    }

    boolean isOn(Hash32 block) {
      return sent.block().hash().equals(block);
    }
  }
}
