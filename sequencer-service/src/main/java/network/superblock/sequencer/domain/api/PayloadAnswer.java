package network.superblock.sequencer.domain.api;

import network.superblock.protocol.message.L2Block;

/** The answer to op-node's getPayload. */
public sealed interface PayloadAnswer {

  /** Give op-node the client's answer as it is. */
  record ClientsOwn() implements PayloadAnswer {}

  /** Answer with this block. It may come from the topics, so the client may never have seen it. */
  record Block(L2Block block) implements PayloadAnswer {}

  /** Answer with the Engine API's error -38001. op-node then starts a new job. */
  record UnknownPayload() implements PayloadAnswer {}
}
