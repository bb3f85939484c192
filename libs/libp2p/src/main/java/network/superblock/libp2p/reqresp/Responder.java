package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.superblock.libp2p.peer.PeerId;

/** Handles libp2p requests. Each call runs on its own virtual thread, so it may block. */
@FunctionalInterface
public interface Responder {

  /** Returns the response to a peer's request, or empty to drop the request. */
  Optional<ByteString> respond(PeerId peer, ByteString request);
}
