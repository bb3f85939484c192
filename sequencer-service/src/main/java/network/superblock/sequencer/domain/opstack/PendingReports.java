package network.superblock.sequencer.domain.opstack;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.RewindReport;

/** Keeps each {@link RewindReport} until a verdict shows that the block store is past it. */
final class PendingReports {

  /**
   * A rewind report that may not have reached the block store.
   *
   * @param earlier blocks whose acceptance may predate the report, and so does not acknowledge it
   */
  private record Pending(RewindReport report, Set<BlockRef> earlier) {}

  private final Deque<Pending> reports = new ArrayDeque<>();

  /** Records a rewind report and the blocks that op-node dropped, which it may reinstate. */
  void add(RewindReport report, Set<BlockRef> dropped) {
    reports.add(new Pending(report, new HashSet<>(dropped)));
  }

  /** Handles a {@code Rewound} verdict. Verdicts are ordered, so later ones postdate the report. */
  void rewound(BlockRef head) {
    reports.stream()
        .filter(it -> it.report().common().equals(head) && !it.earlier().isEmpty())
        .findFirst()
        .ifPresent(it -> it.earlier().clear());
  }

  /** Removes the rewind reports that this block's acceptance acknowledges or makes obsolete. */
  void accept(BlockRef block) {
    if (reports.stream().noneMatch(it -> it.earlier().contains(block))) {
      reports.removeIf(it -> it.report().common().number().compareTo(block.number()) < 0);
    }
  }

  /**
   * Returns whether a report names this block as the dropped tip. A block store that has the block
   * will apply that report.
   */
  boolean endWith(BlockRef block) {
    return reports.stream().anyMatch(it -> it.report().dropped().equals(block.hash()));
  }

  void clear() {
    reports.clear();
  }

  /** Visits the reports, oldest first. */
  void forEach(Consumer<? super RewindReport> action) {
    reports.forEach(it -> action.accept(it.report()));
  }
}
