package network.superblock.protocol.sequencer.api;

/** The topics in which only the rollup's current sequencer may write for it. */
public enum OwnTopic {
  VOTES,
  BLOCKS
}
