package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;

/** The result of a request. */
public sealed interface RequestResult {

  record Received(ByteString body) implements RequestResult {}

  /** No response; {@code detail} is for the log. */
  record Failed(RequestFailure reason, String detail) implements RequestResult {}

  enum RequestFailure {
    NOT_CONNECTED,
    /** The peer does not speak the protocol. */
    UNSUPPORTED,
    /** The peer did not answer in time. */
    TIMEOUT,
    /** The peer closed or reset the stream: it refuses, or is over its limits. */
    DROPPED,
    /** The response is malformed or larger than the protocol allows. */
    INVALID
  }
}
