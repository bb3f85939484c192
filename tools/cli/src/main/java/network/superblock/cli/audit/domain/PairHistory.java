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
   * @param place the xT's position since the last reset, from 1; position 0 has no xT and zero
   *     roots
   */
  record Mark(long place, long block, XtId xt, PairRoots roots) {}

  private static final int KEPT_BEHIND_A_DIFFERENCE = 8;

  private final TreeMap<Long, Mark> marks = new TreeMap<>();
  private final long resetBlock;
  private long firstBlock;

  /** Starts a history at the block of the last mailbox reset, or at 0 if there was none. */
  PairHistory(long resetBlock) {
    this.resetBlock = resetBlock;
    marks.put(0L, new Mark(0, resetBlock, new XtId(Hash32.ZERO), PairRoots.NONE));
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
    if (last.place() > 0 && last.block() == block && last.xt().equals(xt)) {
      marks.put(last.place(), new Mark(last.place(), block, xt, roots));
    } else {
      append(block, xt, roots);
    }
  }

  private void append(long block, XtId xt, PairRoots roots) {
    var place = last().place() + 1;
    if (place == 1) {
      firstBlock = block;
    }
    marks.put(place, new Mark(place, block, xt, roots));
  }

  /** Discards the xTs after a block. Returns false if the roots at that block were evicted. */
  boolean rewindTo(long block) {
    while (last().block() > block) {
      var dropped = marks.pollLastEntry().getKey();
      if (!marks.containsKey(dropped - 1)) {
        return false;
      }
    }
    return true;
  }

  Mark last() {
    return requireNonNull(marks.lastEntry()).getValue();
  }

  Optional<Mark> at(long place) {
    return Optional.ofNullable(marks.get(place));
  }

  /** Returns the last xT at or before a block; empty if it was evicted. */
  Optional<Mark> lastUpTo(long block) {
    return marks.descendingMap().values().stream()
        .filter(mark -> mark.block() <= block)
        .findFirst()
        .filter(mark -> mark.equals(last()) || marks.containsKey(mark.place() + 1));
  }

  /** Lists the retained xTs after a position. */
  Stream<Mark> after(long place) {
    return marks.tailMap(place, false).values().stream();
  }

  boolean holdsAfter(long place, XtId xt) {
    return after(place).anyMatch(mark -> mark.xt().equals(xt));
  }

  /** Returns the last position at which both rollups' xT histories are known to agree. */
  long agreedWith(PairHistory other) {
    for (var mark : marks.descendingMap().values()) {
      if (other.at(mark.place()).filter(it -> it.roots().mirrors(mark.roots())).isPresent()) {
        return mark.place();
      }
    }
    return 0;
  }

  /** Returns the last position at which both xT histories agree and are at a block boundary. */
  Optional<Long> lastBlockEndWith(PairHistory other) {
    return marks.headMap(agreedWith(other), true).descendingKeySet().stream()
        .filter(place -> endsBlock(place) && other.endsBlock(place))
        .findFirst();
  }

  private boolean endsBlock(long place) {
    return place == last().place()
        || at(place)
            .flatMap(mark -> at(place + 1).filter(next -> next.block() > mark.block()))
            .isPresent();
  }

  /** Returns the block of the last mailbox reset; 0 if there was none. */
  long resetBlock() {
    return resetBlock;
  }

  /** Returns the block of the first xT since the last mailbox reset, if any. */
  Optional<Long> firstBlock() {
    return last().place() == 0 ? Optional.empty() : Optional.of(firstBlock);
  }

  int size() {
    return marks.size();
  }

  /** Evicts the oldest xTs, but keeps a few from {@code agreed} on to explain a divergence. */
  void shrinkTo(int size, long agreed) {
    var places = marks.headMap(last().place()).keySet().iterator();
    while (marks.size() > size && places.hasNext()) {
      long place = places.next();
      if (place > 0 && (place < agreed || place > agreed + KEPT_BEHIND_A_DIFFERENCE)) {
        places.remove();
      }
    }
  }
}
