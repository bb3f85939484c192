package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;

/** The result of a request to a libp2p peer: its response, or a failure. */
public sealed interface RequestResult {

  record Received(ByteString body) implements RequestResult {}

  /** A request that got no valid response. {@code detail} is for logging. */
  record Failed(RequestFailure reason, String detail) implements RequestResult {}

  enum RequestFailure {
    NOT_CONNECTED,
    /** The peer does not speak the protocol. */
    UNSUPPORTED,
    /** The peer did not respond in time. */
    TIMEOUT,
    /** The peer closed or reset the stream, because it refused the request or hit a limit. */
    DROPPED,
    /** The response is malformed or larger than the protocol allows. */
    INVALID
  }
}
