package network.superblock.sequencer;

import network.superblock.protocol.message.ProtocolMessage;

/** Publishes the rollup's blocks to the preconfirmation network before they reach L1. */
public interface BlockPreconfirmer {

  /** Does nothing, for a rollup without preconfirmations. */
  BlockPreconfirmer NONE = _ -> {};

  /**
   * Handles a Kafka message, which may be another rollup's. Preconfirms each accepted block once,
   * without blocking on Kafka.
   */
  void read(ProtocolMessage message);

  /** Called before the sequencer replays Kafka, at startup or when its operating mode changes. */
  default void catchingUp() {}

  /** Called once the sequencer has replayed Kafka, and so knows its earlier preconfirmations. */
  default void caughtUp() {}
}
