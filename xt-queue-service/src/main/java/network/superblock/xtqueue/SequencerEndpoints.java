package network.superblock.xtqueue;

import java.net.URI;
import java.util.Optional;
import network.superblock.ethereum.ChainId;

/** The JSON-RPC URLs of the rollups' sequencers, as of the last finalized L1 block. */
public interface SequencerEndpoints {

  /**
   * Returns the URL of a chain's sequencer, or empty if no HTTP URL is registered.
   *
   * @throws network.superblock.service.lifecycle.UnavailableException until L1 has been read
   */
  Optional<URI> endpointOf(ChainId chain);
}
