package network.superblock.devnet.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.service.ServiceHost.StartedService;
import network.superblock.embedded.Polling;
import network.superblock.embedded.StartFailedException;

/** Starts services and detects when one exits unexpectedly. */
public final class ServiceRunner {

  // The startup timeout: many processes starting at once on a busy machine need minutes.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final ServiceHost host;
  private final ShutdownSequence shutdown;
  private final Consumer<String> progress;
  private final CompletableFuture<String> failed = new CompletableFuture<>();
  private final Map<String, StartedService> running = new ConcurrentHashMap<>();

  public ServiceRunner(ServiceHost host, ShutdownSequence shutdown, Consumer<String> progress) {
    this.host = host;
    this.shutdown = shutdown;
    this.progress = progress;
  }

  /**
   * Starts services in this order, and waits until they are ready.
   *
   * @throws StartFailedException if one of them does not start
   */
  public void start(List<ServiceSpec> services) {
    launch(services);
    awaitInSync(services);
  }

  /** Starts services and waits for their readiness probes, but not for sequencers to sync. */
  public void launch(List<ServiceSpec> services) {
    for (var service : services) {
      progress.accept(
          "starting %s (%d of %d)"
              .formatted(service.label(), services.indexOf(service) + 1, services.size()));
      running.put(
          service.label(), shutdown.add(service.label(), host.start(service, failed::complete)));
    }
    progress.accept("waiting until the services are ready");
    for (var service : services) {
      await(service, "ready", ServiceRunner::whyNotReady);
    }
  }

  /** Waits until each sequencer is in sync with the publisher; before that it rejects all xTs. */
  public void awaitInSync(List<ServiceSpec> services) {
    for (var service : services) {
      if (service.program() == Program.SEQUENCER_SERVICE) {
        await(
            service,
            "in sync with the publisher",
            client -> client.sequencer().report().outOfSync());
      }
    }
  }

  /** Stops a service. Does nothing if it is not running. */
  public void stop(ServiceSpec service) {
    var found = running.remove(service.label());
    if (found != null) {
      found.close();
    }
  }

  private void await(
      ServiceSpec service, String state, Function<SuperblockClient, Optional<String>> check) {
    var client = new SuperblockClient(service.http());
    Supplier<Optional<String>> problem =
        () -> {
          try {
            return check.apply(client);
          } catch (ApiException e) {
            return Optional.of(String.valueOf(e.getMessage()));
          }
        };
    var reached = Polling.until(TIMEOUT, () -> failed.isDone() || problem.get().isEmpty());
    if (failed.isDone()) {
      throw new StartFailedException(failed.join());
    }
    if (!reached) {
      throw new StartFailedException(
          "%s is not %s after %s: %s".formatted(service, state, TIMEOUT, problem.get().orElse("")));
    }
  }

  private static Optional<String> whyNotReady(SuperblockClient service) {
    var health = service.actuator().health("readiness");
    return health.isUp() ? Optional.empty() : Optional.of(health.status() + " " + health.reason());
  }

  /** Reports that a dependency of the services, such as Kafka, has failed. */
  public void fail(String reason) {
    failed.complete(reason);
  }

  /** Returns a future that completes with the reason when a service or dependency fails. */
  public CompletionStage<String> failed() {
    return failed.minimalCompletionStage();
  }
}
