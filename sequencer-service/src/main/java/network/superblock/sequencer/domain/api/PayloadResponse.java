package network.superblock.sequencer.domain.api;

import network.superblock.protocol.message.L2Block;

/** The response to op-node's getPayload. */
public sealed interface PayloadResponse {

  /** Forward the execution client's response to op-node unchanged. */
  record ClientsOwn() implements PayloadResponse {}

  /** Return this block to op-node. If it came from Kafka, the execution client may lack it. */
  record Block(L2Block block) implements PayloadResponse {}

  /** Respond with Engine API error -38001, so that op-node starts a new build job. */
  record UnknownPayload() implements PayloadResponse {}
}
