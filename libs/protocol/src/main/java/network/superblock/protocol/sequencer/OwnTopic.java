package network.superblock.protocol.sequencer;

/** The topics in which only the rollup's current sequencer may write for it. */
public enum OwnTopic {
  VOTES,
  BLOCKS
}
