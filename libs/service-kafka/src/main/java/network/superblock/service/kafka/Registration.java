package network.superblock.service.kafka;

import java.time.Duration;
import java.util.Optional;
import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.Phases;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/**
 * Returns whether L1's registry holds the key with which this service signs. Until it does, all
 * readers refuse the service's records. Readiness does not depend on it, because a sequencer must
 * run before its rollup joins.
 */
@Component("registrationHealthIndicator")
public final class Registration implements HealthIndicator, SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(Registration.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final OutageLog outage = new OutageLog(log, "the registry holds this service's key now");
  private final Sender sender;
  private final Signer signer;
  private final KeyRing registry;
  private volatile Disposable polling = Disposables.disposed();

  Registration(Sender sender, Signer signer, KeyRing registry) {
    this.sender = sender;
    this.signer = signer;
    this.registry = registry;
  }

  /**
   * Explains why the service's key is not in the registry; empty if it is, or L1 is not read yet.
   */
  public Optional<String> fault() {
    try {
      return compare();
    } catch (UnavailableException _) {
      return Optional.empty();
    }
  }

  @Override
  public Health health() {
    try {
      return compare()
          .map(reason -> Health.down().withDetail("reason", reason))
          .orElseGet(Health::up)
          .withDetail("key", signer.address().toString())
          .build();
    } catch (UnavailableException _) {
      return Health.unknown().withDetail("reason", "the registry has not been read yet").build();
    }
  }

  private Optional<String> compare() {
    var keys = registry.since(Long.MAX_VALUE).keysOf(sender);
    var own = signer.address();
    if (keys.contains(own)) {
      return Optional.empty();
    }
    var fault =
        switch (sender) {
          case Sender.Sequencer _ when keys.isEmpty() ->
              "this rollup is not registered, or has left: run superblock rollup join";
          case Sender.Sequencer _ ->
              "this rollup is registered with the key %s, but its sequencer signs with %s: give"
                      .formatted(keys.iterator().next(), own)
                  + " the sequencer the registered key, or register this one";
          case Sender.Publisher publisher ->
              "the key %s is not registered for %s: the registry's owner must add it"
                  .formatted(own, publisher.role().wireName());
        };
    return Optional.of(fault + ". A change counts once it is final on L1");
  }

  @Override
  public void start() {
    polling =
        Flux.interval(POLL_INTERVAL)
            .subscribe(_ -> fault().ifPresentOrElse(outage::failed, outage::worked));
  }

  @Override
  public void stop() {
    polling.dispose();
  }

  @Override
  public boolean isRunning() {
    return !polling.isDisposed();
  }

  @Override
  public int getPhase() {
    return Phases.SERVICE_TASKS;
  }
}
