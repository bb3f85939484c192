package network.superblock.sequencer.domain.opstack;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.RewindReport;

/** Keeps each reorg report until a verdict shows that the block store has processed it. */
final class PendingReports {

  /**
   * A reorg report that the block store has not acknowledged yet.
   *
   * @param earlier the reorged-out blocks. A verdict that accepts one of them may predate the
   *     report, and so does not acknowledge it
   */
  private record Pending(RewindReport report, Set<BlockRef> earlier) {}

  private final Deque<Pending> reports = new ArrayDeque<>();

  void add(RewindReport report, Set<BlockRef> dropped) {
    reports.add(new Pending(report, new HashSet<>(dropped)));
  }

  /**
   * Records that the block store has applied a reported reorg. Verdicts arrive in order, so all
   * further verdicts were issued after that reorg.
   */
  void rewound(BlockRef head) {
    reports.stream()
        .filter(it -> it.report().common().equals(head) && !it.earlier().isEmpty())
        .findFirst()
        .ifPresent(it -> it.earlier().clear());
  }

  /**
   * Treats the block store's acceptance of a block as an acknowledgement of all reported reorgs
   * that fork below it. Ignores a reorged-out block, which may have been accepted before the
   * report.
   */
  void accept(BlockRef block) {
    if (reports.stream().noneMatch(it -> it.earlier().contains(block))) {
      reports.removeIf(it -> it.report().common().number().compareTo(block.number()) < 0);
    }
  }

  /**
   * Returns whether this block is the old head of a reorg that was reported to the block store but
   * not yet acknowledged.
   */
  boolean endWith(BlockRef block) {
    return reports.stream().anyMatch(it -> it.report().dropped().equals(block.hash()));
  }

  void clear() {
    reports.clear();
  }

  /** Visits the reorg reports that the block store has not acknowledged, oldest first. */
  void forEach(Consumer<? super RewindReport> action) {
    reports.forEach(it -> action.accept(it.report()));
  }
}
