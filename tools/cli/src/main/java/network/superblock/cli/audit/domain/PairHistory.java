package network.superblock.cli.audit.domain;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.PairRoots;

/**
 * The sequence of xTs that one rollup has executed with another since their mailbox roots were last
 * reset, according to its logs. The roots are a running hash, so if both rollups' roots match after
 * some xT, all earlier xTs match too. Most old xTs can therefore be dropped from memory.
 */
final class PairHistory {

  /**
   * A rollup's mailbox roots (running hashes of its messages with a partner) after one xT.
   *
   * @param position the number of xTs since the roots were last reset; 0 is the initial state
   */
  record Checkpoint(long position, long block, XtId xt, PairRoots roots) {}

  private static final int KEPT_AFTER_DIVERGENCE = 8;

  private final TreeMap<Long, Checkpoint> checkpoints = new TreeMap<>();
  private final long resetBlock;
  private long firstBlock;

  /**
   * Creates an empty history of the xTs between two rollups.
   *
   * @param resetBlock the block that last reset the pair's mailbox roots; 0 if none has
   */
  PairHistory(long resetBlock) {
    this.resetBlock = resetBlock;
    checkpoints.put(0L, new Checkpoint(0, resetBlock, new XtId(Hash32.ZERO), PairRoots.NONE));
  }

  void begin(long block, XtId xt) {
    append(block, xt, last().roots().begun(xt));
  }

  /** Updates a rollup pair's mailbox roots with a message that an xT sent or received. */
  void access(long block, XtId xt, MailboxAccess access) {
    var last = last();
    var roots = last.roots().after(access);
    if (last.position() > 0 && last.block() == block && last.xt().equals(xt)) {
      checkpoints.put(last.position(), new Checkpoint(last.position(), block, xt, roots));
    } else {
      append(block, xt, roots);
    }
  }

  private void append(long block, XtId xt, PairRoots roots) {
    var position = last().position() + 1;
    if (position == 1) {
      firstBlock = block;
    }
    checkpoints.put(position, new Checkpoint(position, block, xt, roots));
  }

  /**
   * Discards the xTs after a block, to follow a reorg. Returns false if the history in memory does
   * not reach back that far.
   */
  boolean rewindTo(long block) {
    while (last().block() > block) {
      var dropped = checkpoints.pollLastEntry().getKey();
      if (!checkpoints.containsKey(dropped - 1)) {
        return false;
      }
    }
    return true;
  }

  Checkpoint last() {
    return requireNonNull(checkpoints.lastEntry()).getValue();
  }

  Optional<Checkpoint> at(long position) {
    return Optional.ofNullable(checkpoints.get(position));
  }

  /** Returns the last xT executed up to a block, or empty if it is no longer in memory. */
  Optional<Checkpoint> lastUpTo(long block) {
    return checkpoints.descendingMap().values().stream()
        .filter(checkpoint -> checkpoint.block() <= block)
        .findFirst()
        .filter(checkpoint ->
            checkpoint.equals(last()) || checkpoints.containsKey(checkpoint.position() + 1));
  }

  /** Lists the xTs after a position in the rollup's history, as far as they are still in memory. */
  Stream<Checkpoint> after(long position) {
    return checkpoints.tailMap(position, false).values().stream();
  }

  boolean holdsAfter(long position, XtId xt) {
    return after(position).anyMatch(checkpoint -> checkpoint.xt().equals(xt));
  }

  /** Returns the length of the longest known common prefix of two rollups' xT histories. */
  long agreedWith(PairHistory other) {
    for (var checkpoint : checkpoints.descendingMap().values()) {
      if (other
          .at(checkpoint.position())
          .filter(it -> it.roots().mirrors(checkpoint.roots()))
          .isPresent()) {
        return checkpoint.position();
      }
    }
    return 0;
  }

  /**
   * Returns how many xTs two rollups had executed with each other at the last point where their
   * histories agreed and both had just completed a block.
   */
  Optional<Long> lastBlockEndWith(PairHistory other) {
    return checkpoints.headMap(agreedWith(other), true).descendingKeySet().stream()
        .filter(position -> endsBlock(position) && other.endsBlock(position))
        .findFirst();
  }

  private boolean endsBlock(long position) {
    return position == last().position()
        || at(position)
            .flatMap(
                checkpoint -> at(position + 1).filter(next -> next.block() > checkpoint.block()))
            .isPresent();
  }

  /** Returns the block that last reset this rollup pair's mailbox roots, or 0 if none has. */
  long resetBlock() {
    return resetBlock;
  }

  /**
   * Returns the block in which this rollup first executed an xT with its partner. xTs from before a
   * reset of their mailbox roots do not count.
   */
  Optional<Long> firstBlock() {
    return last().position() == 0 ? Optional.empty() : Optional.of(firstBlock);
  }

  int size() {
    return checkpoints.size();
  }

  /**
   * Limits memory use by dropping the oldest entries from a rollup pair's xT history.
   *
   * @param agreed the last position at which both rollups' histories matched; a few entries from
   *     there on are kept, so that the audit can report how the histories diverged
   */
  void shrinkTo(int size, long agreed) {
    var positions = checkpoints.headMap(last().position()).keySet().iterator();
    while (checkpoints.size() > size && positions.hasNext()) {
      long position = positions.next();
      if (position > 0 && (position < agreed || position > agreed + KEPT_AFTER_DIVERGENCE)) {
        positions.remove();
      }
    }
  }
}
