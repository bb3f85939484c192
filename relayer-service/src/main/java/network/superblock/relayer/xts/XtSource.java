package network.superblock.relayer.xts;

import network.superblock.relayer.domain.relay.Authorization;
import network.superblock.relayer.domain.relay.RelayEffect;
import network.superblock.relayer.domain.relay.RelayInput;

/** Builds the xTs of one request. Each way of sending has its own. */
public interface XtSource {

  Authorization authorization();

  /**
   * Has the queue prepare an xT, and signs it. Blocks, and throws what {@link NetworkFailures#of}
   * explains.
   */
  RelayInput prepare(RelayEffect.Prepare call);
}
