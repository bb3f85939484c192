package network.superblock.sequencer.partners;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import network.superblock.ethereum.ChainId;
import network.superblock.sequencer.proxy.OpStackProperties;
import network.superblock.service.lifecycle.Phases;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Lists the rollups that this sequencer could not finish an instance with. It tests one of them at
 * a time, so its load does not grow with the network. Only an OP Stack rollup calls its partners.
 */
@Component("partnersHealthIndicator")
@ConditionalOnProperty(OpStackProperties.PORT)
final class PartnersHealth implements HealthIndicator, SmartLifecycle {

  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final ChainId chain;
  private final Optional<PartnerEndpoints> endpoints;
  private final PartnerClient client;
  private final Map<ChainId, String> unreachable = new ConcurrentSkipListMap<>();
  private volatile Disposable testing = Disposables.disposed();

  PartnersHealth(
      ChainId chain,
      Optional<PartnerEndpoints> endpoints,
      PartnerClient client,
      MeterRegistry meters) {
    this.chain = chain;
    this.endpoints = endpoints;
    this.client = client;
    Gauge.builder("superblock.sequencer.unreachable.partners", unreachable::size)
        .description("Rollups whose sequencer could not help to end a hold")
        .register(meters);
  }

  /** Stays UP, because blocks depend on a partner only while the publisher does not respond. */
  @Override
  public Health health() {
    var details = new TreeMap<String, String>();
    unreachable.forEach((partner, why) -> details.put(partner.toString(), why));
    return Health.up().withDetail("unreachable", details).build();
  }

  private void test(long turn) {
    var partners =
        endpoints.stream()
            .flatMap(it -> it.active().stream())
            .filter(it -> !it.equals(chain))
            .toList();
    unreachable.keySet().retainAll(partners);
    if (!partners.isEmpty()) {
      var partner = partners.get((int) (turn % partners.size()));
      client
          .objectionTo(partner)
          .ifPresentOrElse(why -> unreachable.put(partner, why), () -> unreachable.remove(partner));
    }
  }

  @Override
  public void start() {
    testing =
        Flux.interval(INTERVAL)
            .onBackpressureDrop()
            .publishOn(Schedulers.boundedElastic(), 1)
            .subscribe(this::test);
  }

  @Override
  public void stop() {
    testing.dispose();
  }

  @Override
  public boolean isRunning() {
    return !testing.isDisposed();
  }

  @Override
  public int getPhase() {
    return Phases.SERVICE_TASKS;
  }
}
