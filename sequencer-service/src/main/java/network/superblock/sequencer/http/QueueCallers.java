package network.superblock.sequencer.http;

import java.time.InstantSource;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.queue.CallerName;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.security.ServiceCallers;
import network.superblock.service.simulation.QueueToken;
import network.superblock.service.simulation.SimulationPurpose;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;

/** Authenticates the xT queue's requests by a token signed with a key registered on L1. */
@Component
final class QueueCallers implements ServiceCallers {

  private final NetworkId network;
  private final ChainId chain;
  private final KeyRing keys;
  private final InstantSource clock;

  QueueCallers(NetworkId network, ChainId chain, KeyRing keys, InstantSource clock) {
    this.network = network;
    this.chain = chain;
    this.keys = keys;
    this.clock = clock;
  }

  @Override
  public Optional<CallerName> nameOf(HttpHeaders headers) {
    return Optional.ofNullable(headers.getFirst(QueueToken.HEADER))
        .flatMap(QueueToken::parse)
        .filter(this::isSignedByTheQueue)
        .map(token -> nameOf(token.purpose(), headers.getFirst(QueueToken.USER_HEADER)));
  }

  /**
   * Returns the fair-queuing key of a simulation request: the end user if any, or else the
   * request's purpose. With one shared key, a slow user would delay all users of the xT queue.
   */
  private static CallerName nameOf(SimulationPurpose purpose, @Nullable String user) {
    return purpose == SimulationPurpose.USER && user != null
        ? CallerName.parse(user)
        : purpose.callerName();
  }

  private boolean isSignedByTheQueue(QueueToken token) {
    try {
      var registered = keys.since(Long.MAX_VALUE).keysOf(token.sender());
      return token.signer(network, chain, clock.instant()).filter(registered::contains).isPresent();
    } catch (UnavailableException _) {
      // The queue's token cannot be verified until the L1 key registry has been read.
      return false;
    }
  }
}
