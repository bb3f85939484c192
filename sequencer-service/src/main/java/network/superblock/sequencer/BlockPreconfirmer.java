package network.superblock.sequencer;

import network.superblock.protocol.message.ProtocolMessage;

/** Tells the preconfirmation network of the rollup's blocks, before L1 knows of them. */
public interface BlockPreconfirmer {

  /** For a rollup that promises nothing. */
  BlockPreconfirmer NONE = _ -> {};

  /**
   * A message was read in a topic; it may be another rollup's. Each accepted block is promised
   * once: only one block of a number is ever accepted. Does not wait for Kafka.
   */
  void read(ProtocolMessage message);

  /** The topics were read to their ends: all old promises are known. */
  default void caughtUp() {}
}
