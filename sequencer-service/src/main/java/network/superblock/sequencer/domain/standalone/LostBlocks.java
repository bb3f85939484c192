package network.superblock.sequencer.domain.standalone;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.domain.api.RecentHeads;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.chain.NextBlock;

/**
 * Decides what the rollup may produce while its client lacks blocks, or recovery may yet replace
 * some. See docs/spec/recovery.md, "The block journal".
 */
final class LostBlocks {

  private final NextBlock next;
  private final BlockProduction production;
  private final BlockJournal journal;
  private final BlockRestorer restoration;
  private final Consumer<SequencerAlert> alerts;

  /** The last block that an earlier process sent, according to this disk. */
  private final BlockNumber sentEarlier;

  /** Whether recovery has yet to show that the client's chain will not be replaced. */
  private boolean isUnverified;

  private boolean isReported;

  LostBlocks(
      RecentHeads sent,
      NextBlock next,
      BlockProduction production,
      BlockJournal journal,
      BlockRestorer restoration,
      Consumer<SequencerAlert> alerts) {
    this.next = next;
    this.production = production;
    this.journal = journal;
    this.restoration = restoration;
    this.alerts = alerts;
    this.sentEarlier = sent.last();
    var tip = journal.tipAfter(next.head());
    this.isUnverified = sent.mayReplace(tip) || journal.lastAbove(tip).isPresent();
  }

  /** Records that the client's head has moved unexpectedly, so its chain must be verified. */
  void distrustHead() {
    isUnverified = true;
  }

  /** Trusts the client's chain, unless it is still being compared with the sent blocks. */
  void finishRecovery() {
    isUnverified &= !restoration.isIdle();
  }

  /** Returns whether a block that is built now may be replaced with unknown consequences. */
  boolean mayReplaceHead() {
    return isUnverified || restoration.isImporting();
  }

  /** Returns the next block to import from the journal. An import of sent blocks comes first. */
  Optional<BlockRef> restorable() {
    return journal
        .childOf(next.head())
        .filter(block -> !production.hasExecuted(block) && !restoration.isImporting());
  }

  /**
   * Returns whether no block may be built, because its height belongs to a block that comes back. A
   * replay need not wait for the chain's verification, because it adds no transaction.
   */
  boolean holdProduction() {
    var mayReplay = journal.replayAfter(next.head()).isPresent();
    return restorable().isPresent()
        || (lastLost().isPresent() && (restoration.isImporting() || (isUnverified && !mayReplay)));
  }

  /** Raises an alarm when production starts to wait for blocks that the journal does not have. */
  void report() {
    if (!holdProduction()) {
      isReported = false;
    } else if (!isReported && restorable().isEmpty() && !restoration.isImporting()) {
      isReported = true;
      var first = next.head().number().next();
      alerts.accept(new SequencerAlert.BlocksLost(first, lastLost().orElseThrow()));
    }
  }

  /** Returns the greatest height that the rollup is known to have had, if it is above the head. */
  private Optional<BlockNumber> lastLost() {
    var stored = journal.lastAbove(next.head()).filter(block -> !production.hasExecuted(block));
    return Stream.concat(stored.map(BlockRef::number).stream(), Stream.of(sentEarlier))
        .filter(number -> number.compareTo(next.head().number()) > 0)
        .max(BlockNumber::compareTo);
  }
}
