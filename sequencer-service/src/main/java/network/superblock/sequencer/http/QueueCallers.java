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

/** Recognises the queue by a token that one of its registered keys has signed. */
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
   * Returns a simulation's caller name for fair queuing: its user if any, or else its purpose. With
   * one shared name, all users of the xT queue would wait for the slowest.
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
      // The registry has not been read yet.
      return false;
    }
  }
}
