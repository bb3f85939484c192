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
 * The xTs that one rollup has executed with one partner since its last mailbox reset, according to
 * its logs. The roots are a running hash, so two histories that agree at one position also agree
 * before it. A long history can therefore evict most of its xTs.
 */
final class PairHistory {

  /**
   * The mailbox roots after one xT.
   *
   * @param position the xT's position since the last reset, from 1; position 0 has no xT and zero
   *     roots
   */
  record Checkpoint(long position, long block, XtId xt, PairRoots roots) {}

  private static final int KEPT_AFTER_DIVERGENCE = 8;

  private final TreeMap<Long, Checkpoint> checkpoints = new TreeMap<>();
  private final long resetBlock;
  private long firstBlock;

  /** Starts a history at the block of the last mailbox reset, or at 0 if there was none. */
  PairHistory(long resetBlock) {
    this.resetBlock = resetBlock;
    checkpoints.put(0L, new Checkpoint(0, resetBlock, new XtId(Hash32.ZERO), PairRoots.NONE));
  }

  void begin(long block, XtId xt) {
    append(block, xt, last().roots().begun(xt));
  }

  /**
   * Applies a message to the roots of its xT, and appends the xT if it is not the latest. Only a
   * dishonest rollup has a message for a chain that its {@code begin} call did not list.
   */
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

  /** Discards the xTs after a block. Returns false if the roots at that block were evicted. */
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

  /** Returns the last xT at or before a block; empty if it was evicted. */
  Optional<Checkpoint> lastUpTo(long block) {
    return checkpoints.descendingMap().values().stream()
        .filter(checkpoint -> checkpoint.block() <= block)
        .findFirst()
        .filter(checkpoint ->
            checkpoint.equals(last()) || checkpoints.containsKey(checkpoint.position() + 1));
  }

  /** Lists the retained xTs after a position. */
  Stream<Checkpoint> after(long position) {
    return checkpoints.tailMap(position, false).values().stream();
  }

  boolean holdsAfter(long position, XtId xt) {
    return after(position).anyMatch(checkpoint -> checkpoint.xt().equals(xt));
  }

  /** Returns the last position at which both rollups' xT histories are known to agree. */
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

  /** Returns the last position at which both xT histories agree and are at a block boundary. */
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

  /** Returns the block of the last mailbox reset; 0 if there was none. */
  long resetBlock() {
    return resetBlock;
  }

  /** Returns the block of the first xT since the last mailbox reset, if any. */
  Optional<Long> firstBlock() {
    return last().position() == 0 ? Optional.empty() : Optional.of(firstBlock);
  }

  int size() {
    return checkpoints.size();
  }

  /** Evicts the oldest xTs, but keeps a few from {@code agreed} on to explain a divergence. */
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
