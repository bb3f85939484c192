package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.superblock.libp2p.peer.PeerId;

/** Handles requests. Each call runs on its own virtual thread, so it may block. */
@FunctionalInterface
public interface Responder {

  /** Returns the response, or nothing to drop the request. */
  Optional<ByteString> respond(PeerId peer, ByteString request);
}
