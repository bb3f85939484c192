package network.superblock.sequencer.domain.api;

import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.binding.SponsoredTxForm;
import network.superblock.sequencer.domain.voting.BundleParticipation;

/**
 * The sequencer's state. It builds blocks on time in every state. See docs/spec/sequencer.md, "The
 * sequencer".
 */
public sealed interface SequencerState {

  /**
   * Returns the transactions of the undecided bundle's legs, which blocks must not take from the
   * mempool. Sponsored transactions are exempt, because otherwise anyone could delay another user's
   * transaction by wrapping it in an xT.
   */
  default SortedSet<Bytes> withheld() {
    var transactions = new TreeSet<Bytes>();
    if (this instanceof BuildingLocked(BundleParticipation.Taken taken)) {
      for (var each : taken.legs().top()) {
        transactions.addAll(SponsoredTxForm.withoutSponsoredTx(each.leg().transactions()));
      }
    }
    return transactions;
  }

  /** The sequencer refuses xTs for the given reason, e.g. because it is still starting. */
  record Waiting(WaitReason reason) implements SequencerState {}

  /** Why a sequencer refuses xTs. */
  enum WaitReason {
    READING("it is replaying the topics after startup"),
    FOLLOWING("its op-node builds no blocks, so it only follows"),
    NOT_JOINED("no slot has named the rollup so far"),
    NOT_NAMED("the slot does not name the rollup"),
    OUTDATED("the publisher speaks a newer protocol"),
    REJECTED("the block store rejects one of the rollup's blocks"),
    FOREIGN_HEAD("the slot names a block that is not in the rollup's chain"),
    LEAVING("the sequencer is stopping, or leaving the mode on"),
    RESTORING("it is restoring xTs that the chain has lost"),
    SAFE_HEAD_LAGS("the safe head lags, so the batcher is down or throttled"),
    SHALLOW_L1_ORIGIN(
        "its L1 origin lacks the network's min-l1-depth: raise op-node's --sequencer.l1-confs"),
    FORK_AHEAD("a fork that it does not support may be near"),
    PAUSED("it pauses its votes, because a block had to wait for the publisher");

    private final String text;

    WaitReason(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  /** No bundle is being voted on, so the sequencer can accept the next one. */
  sealed interface Ready extends SequencerState {}

  /** All of the rollup's committed xTs of sealed slots are in accepted blocks. */
  record BuildingFree() implements Ready {}

  /** Some xT of a sealed slot is in no accepted block of the rollup yet. */
  record Submission() implements Ready {}

  /** A bundle's two-phase commit is running on this rollup. */
  record BuildingLocked(BundleParticipation participation) implements SequencerState {}
}
