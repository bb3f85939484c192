package network.superblock.libp2p.reqresp;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.superblock.libp2p.peer.PeerId;

/** Answers requests. Called on a virtual thread of its own, so it may block. */
@FunctionalInterface
public interface Responder {

  /** Returns the response, or nothing to drop the request. */
  Optional<ByteString> answer(PeerId peer, ByteString request);
}
