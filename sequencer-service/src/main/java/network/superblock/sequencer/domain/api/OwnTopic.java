package network.superblock.sequencer.domain.api;

/** The topics in which only the rollup's current sequencer may write for it. */
public enum OwnTopic {
  VOTES,
  BLOCKS
}
