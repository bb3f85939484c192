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
   * A report that may be lost.
   *
   * @param earlier the blocks whose acceptance may be older than the report, and so proves nothing
   */
  private record Pending(RewindReport report, Set<BlockRef> earlier) {}

  private final Deque<Pending> reports = new ArrayDeque<>();

  /** Notes a report, and the blocks that op-node has dropped. It may bring them back. */
  void add(RewindReport report, Set<BlockRef> dropped) {
    reports.add(new Pending(report, new HashSet<>(dropped)));
  }

  /** Notes the verdict {@code Rewound}. Verdicts come in order, so the next ones are newer. */
  void rewound(BlockRef head) {
    reports.stream()
        .filter(it -> it.report().common().equals(head) && !it.earlier().isEmpty())
        .findFirst()
        .ifPresent(it -> it.earlier().clear());
  }

  /** Forgets the reports that the block store has read, or does not need, to accept this block. */
  void accept(BlockRef block) {
    if (reports.stream().noneMatch(it -> it.earlier().contains(block))) {
      reports.removeIf(it -> it.report().common().number().compareTo(block.number()) < 0);
    }
  }

  /** Says whether a report ends with this block. A store that holds it follows that report. */
  boolean endWith(BlockRef block) {
    return reports.stream().anyMatch(it -> it.report().dropped().equals(block.hash()));
  }

  void clear() {
    reports.clear();
  }

  /** Hands out the reports, oldest first. */
  void forEach(Consumer<? super RewindReport> action) {
    reports.forEach(it -> action.accept(it.report()));
  }
}
