package network.superblock.sequencer.partners;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;

/** The JSON-RPC URLs of the other rollups' sequencers. Calls never block. */
public interface PartnerEndpoints {

  /** Returns the URL of a rollup's sequencer; empty if none is known. */
  Optional<URI> endpointOf(ChainId chain);

  /** Lists the active rollups, which may include this one. */
  List<ChainId> active();
}
