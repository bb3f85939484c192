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
 * The xTs that one rollup has run with one partner since its last reset, as its logs show them. The
 * roots are a running hash, so two histories that agree at one place agree up to there. That lets a
 * long history forget most of its xTs.
 */
final class PairHistory {

  /**
   * The roots after one xT.
   *
   * @param place 1 for the first xT after a reset; place 0 has no xT and the zero roots
   */
  record Mark(long place, long block, XtId xt, PairRoots roots) {}

  private static final int KEPT_BEHIND_A_DIFFERENCE = 8;

  private final TreeMap<Long, Mark> marks = new TreeMap<>();
  private final long resetBlock;
  private long firstBlock;

  /** Starts at the block of a reset, or at 0 if there was none. */
  PairHistory(long resetBlock) {
    this.resetBlock = resetBlock;
    marks.put(0L, new Mark(0, resetBlock, new XtId(Hash32.ZERO), PairRoots.NONE));
  }

  void begin(long block, XtId xt) {
    append(block, xt, last().roots().begun(xt));
  }

  /**
   * Folds a message into the roots of its xT, and adds the xT if it is not the last one. Only a
   * rollup that lies has a message for a chain which its {@code begin} did not name.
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

  /** Drops what came after a block; false if the roots at that block are forgotten. */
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

  /** Returns the last xT up to a block, unless it is forgotten. */
  Optional<Mark> lastUpTo(long block) {
    return marks.descendingMap().values().stream()
        .filter(mark -> mark.block() <= block)
        .findFirst()
        .filter(mark -> mark.equals(last()) || marks.containsKey(mark.place() + 1));
  }

  /** Lists the xTs after a place that are not forgotten. */
  Stream<Mark> after(long place) {
    return marks.tailMap(place, false).values().stream();
  }

  boolean holdsAfter(long place, XtId xt) {
    return after(place).anyMatch(mark -> mark.xt().equals(xt));
  }

  /** Returns the last place at which both histories are known to agree. */
  long agreedWith(PairHistory other) {
    for (var mark : marks.descendingMap().values()) {
      if (other.at(mark.place()).filter(it -> it.roots().mirrors(mark.roots())).isPresent()) {
        return mark.place();
      }
    }
    return 0;
  }

  /** Returns the last place at which both histories agree, and have the end of a block. */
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

  /** Returns the block of the last reset; 0 if there was none. */
  long resetBlock() {
    return resetBlock;
  }

  /** Returns the block of the first xT after the last reset, if there is an xT. */
  Optional<Long> firstBlock() {
    return last().place() == 0 ? Optional.empty() : Optional.of(firstBlock);
  }

  int size() {
    return marks.size();
  }

  /** Forgets the oldest xTs, but not those around {@code agreed}, which name a difference. */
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
