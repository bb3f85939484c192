package network.superblock.protocol.sequencer;

import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SequencerClaim;

/** A condition that an operator must look at. */
public sealed interface SequencerAlert {

  /** Another process has become this rollup's sequencer; this one must end. */
  record Replaced(SequencerClaim by) implements SequencerAlert {}

  /** A block of ours was rejected; a sibling takes its place. */
  record BlockRejected(BlockVerdict.Rejected verdict) implements SequencerAlert {}

  /** The publisher speaks a newer protocol: this rollup makes blocks and takes no xT. */
  record Outdated(int publishersVersion) implements SequencerAlert {}

  /** The execution client did not do what it was told. */
  record ClientFailed(String detail) implements SequencerAlert {}

  /** Adopted blocks are gone, so receipts that users have read may change. */
  record BlocksReplaced(BlockRef oldHead, BlockRef newHead) implements SequencerAlert {}
}
