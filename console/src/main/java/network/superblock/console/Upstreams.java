package network.superblock.console;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.ApiLimits;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cloud.gateway.event.RefreshRoutesEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.scheduler.Schedulers;

/**
 * Lists the services that the console proxies: the configured ones, and the sequencer of every
 * other active rollup at its endpoint in the registry. Thread-safe.
 */
@Component
final class Upstreams implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Upstreams.class);
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Registry(List<Entry> rollups) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Entry(long chainId, boolean active, String endpoint) {}

  private final ConsoleProperties properties;
  private final WebClient client;
  private final ApplicationEventPublisher events;
  private final Disposable.Swap reading = Disposables.swap();
  private volatile List<Upstream> registered = List.of();

  Upstreams(ConsoleProperties properties, WebClient client, ApplicationEventPublisher events) {
    this.properties = properties;
    this.client = client;
    this.events = events;
  }

  /** Lists the proxied services that have an event stream: all except the relayer. */
  List<Upstream> services() {
    return Stream.concat(properties.services().stream(), registered.stream()).toList();
  }

  /** Returns every service that the console proxies, including the relayer. */
  List<Upstream> routed() {
    return Stream.concat(properties.routed().stream(), registered.stream()).toList();
  }

  /** Polls slot-service's copy of the registry. Keeps the last response during an outage. */
  @EventListener(ApplicationStartedEvent.class)
  void start() {
    reading.update(
        client
            .get()
            .uri(properties.slotService().resolve("/api/v1/rollups"))
            .retrieve()
            .bodyToMono(Registry.class)
            .timeout(ApiLimits.CALL_TIMEOUT)
            .map(this::sequencersIn)
            .doOnError(e -> log.debug("the registry cannot be read: {}", Failures.describe(e)))
            .onErrorComplete()
            .repeatWhen(ends -> ends.delayElements(INTERVAL))
            .filter(found -> !found.equals(registered))
            // Switch off the Netty event loop, because refreshing the gateway's routes blocks.
            .publishOn(Schedulers.boundedElastic())
            .subscribe(found -> {
              registered = found;
              events.publishEvent(new RefreshRoutesEvent(this));
            }));
  }

  private List<Upstream> sequencersIn(Registry registry) {
    return registry.rollups().stream()
        .filter(Entry::active)
        .filter(entry ->
            properties.sequencers().stream().noneMatch(it -> it.chain() == entry.chainId()))
        .flatMap(Upstreams::sequencerOf)
        .toList();
  }

  /**
   * Returns a registered rollup's sequencer as a proxy target, or nothing if its URL is invalid. A
   * URL with a path is invalid, because it could route requests back to the console.
   */
  private static Stream<Upstream> sequencerOf(Entry entry) {
    try {
      return Stream.of(
          new ConsoleProperties.Sequencer(entry.chainId(), URI.create(entry.endpoint()), null)
              .upstream());
    } catch (IllegalArgumentException _) {
      return Stream.empty();
    }
  }

  @Override
  public void close() {
    reading.dispose();
  }
}
