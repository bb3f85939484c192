package network.superblock.sequencer.domain.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.WaitingTransaction;
import network.superblock.protocol.message.BlockVerdict.Rejected;

/**
 * The sequencer's status, for operators.
 *
 * @param head the execution client's head
 * @param timestamp the head's timestamp
 * @param closedBlocks the coming blocks that take no further xT, even if they are not due yet
 * @param outOfSync why no xT can run now; empty when one can
 * @param holdsBlock whether the next block is delayed; {@code outOfSync} says why
 * @param outstanding committed xTs that are in no accepted block of the rollup yet
 * @param withheld how many canonical blocks have not been sent to the block store
 * @param awaitingVerdict how many sent blocks have no verdict yet
 * @param rejection the verdict that stops block sending until an operator fixes its cause (Q9)
 * @param waiting some of the mempool transactions that are deferred while a vote has no response
 */
public record SequencerStatus(
    SequencerState state,
    BlockRef head,
    Instant timestamp,
    Set<BlockNumber> closedBlocks,
    Optional<String> outOfSync,
    boolean holdsBlock,
    List<XtId> outstanding,
    long withheld,
    int awaitingVerdict,
    Optional<Rejected> rejection,
    List<WaitingTransaction> waiting) {

  public SequencerStatus {
    closedBlocks = Set.copyOf(closedBlocks);
    outstanding = List.copyOf(outstanding);
    waiting = List.copyOf(waiting);
  }
}
