package network.superblock.messages.codec;

import network.superblock.protocol.message.XtRequest;

/** The result of decoding a user's XTRequest. */
public sealed interface XtDecoding {

  record Decoded(XtRequest request) implements XtDecoding {}

  /** The bytes are not a canonical XTRequest. */
  record Malformed(String reason) implements XtDecoding {}
}
