package network.superblock.sequencer;

import network.superblock.protocol.message.ProtocolMessage;

/** Tells the preconfirmation network of the rollup's blocks, before L1 knows of them. */
public interface BlockPreconfirmer {

  /** Does nothing, for a rollup without preconfirmations. */
  BlockPreconfirmer NONE = _ -> {};

  /**
   * Takes a message from a topic, which may be another rollup's. It preconfirms each accepted block
   * once, and does not wait for Kafka.
   */
  void read(ProtocolMessage message);

  /** Hears that the topics are about to be read, which a change of the mode makes happen again. */
  default void catchingUp() {}

  /** Hears that the topics are read to their ends, so all old preconfirmations are known. */
  default void caughtUp() {}
}
