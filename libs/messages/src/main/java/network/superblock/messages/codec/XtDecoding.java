package network.superblock.messages.codec;

import network.superblock.protocol.message.XtRequest;

/** The result of decoding an xT that a user submitted as protobuf. */
public sealed interface XtDecoding {

  record Decoded(XtRequest request) implements XtDecoding {}

  /** The submitted bytes are not the canonical protobuf encoding of an xT. */
  record Malformed(String reason) implements XtDecoding {}
}
