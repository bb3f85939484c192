package network.superblock.sequencer.domain.api;

/** The Kafka topics to which only a rollup's elected sequencer process may write its records. */
public enum OwnTopic {
  VOTES,
  BLOCKS
}
