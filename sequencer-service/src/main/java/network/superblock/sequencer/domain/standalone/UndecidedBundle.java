package network.superblock.sequencer.domain.standalone;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.Footprint;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.chain.DeferredTransactions;
import network.superblock.sequencer.domain.chain.DependencyGraph;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Pool;
import network.superblock.sequencer.domain.client.ClientCommand.Trace;

/**
 * A bundle whose vote withdrawal has no response. If it commits, it runs before the transactions of
 * the withheld blocks, so those blocks must contain nothing that it could affect.
 */
final class UndecidedBundle {

  private final L2Block candidate;
  private final List<XtId> xts;
  private final DeferredTransactions deferred = new DeferredTransactions();
  private Optional<List<Footprint>> footprints = Optional.empty();

  /** The head at which tracing the bundle last failed. It is tried once for each head. */
  private Optional<BlockRef> failedAt = Optional.empty();

  /** Tracks the bundle that begins with the xT {@code first} and ends the candidate block. */
  UndecidedBundle(L2Block candidate, XtId first) {
    this.candidate = candidate;
    this.xts = candidate.includedXts().stream().dropWhile(xt -> !xt.equals(first)).toList();
  }

  boolean isOf(L2Block block) {
    return candidate.hash().equals(block.hash());
  }

  /**
   * Returns the rule for the block after {@code head}. The block at the candidate's height takes no
   * transaction, because the candidate block has no place for any.
   */
  MempoolRule ruleAfter(BlockRef head) {
    return hasPassedCandidate(head) && footprints.isPresent()
        ? new MempoolRule.Guarded(this)
        : new MempoolRule.Closed();
  }

  private boolean hasPassedCandidate(BlockRef head) {
    return head.number().compareTo(candidate.number()) >= 0;
  }

  /**
   * Returns the command that traces the bundle, if that is needed and possible now.
   *
   * @param keepsSideBlocks whether the client can trace a block that is not a child of its head. If
   *     so, the trace waits until the block that is due has been adopted
   */
  Optional<ClientCommand> command(BlockRef head, boolean keepsSideBlocks) {
    var isTime =
        keepsSideBlocks ? hasPassedCandidate(head) : head.hash().equals(candidate.parentHash());
    return isTime && footprints.isEmpty() && !failedAt.equals(Optional.of(head))
        ? Optional.of(new Trace(candidate))
        : Optional.empty();
  }

  void traced(List<Footprint> all) {
    footprints =
        Optional.of(all.stream().filter(it -> it.xt().filter(xts::contains).isPresent()).toList());
  }

  void traceFailed(BlockRef head) {
    failedAt = Optional.of(head);
  }

  /** Returns the mempool without these legs and the transactions that are known to conflict. */
  Pool mempoolWithout(SortedSet<Bytes> legs) {
    return deferred.excludeFrom(new Pool.Mempool(legs));
  }

  /** Defers the transactions that conflict with the bundle, and returns the others in order. */
  List<Bytes> independent(List<Footprint> pool) {
    return deferred.defer(pool, DependencyGraph.inEitherOrder(footprints.orElseThrow(), pool));
  }

  List<WaitingTransaction> waiting() {
    return deferred.list();
  }
}
