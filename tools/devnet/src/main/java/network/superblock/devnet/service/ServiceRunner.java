package network.superblock.devnet.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.service.ServiceHost.StartedService;
import network.superblock.embedded.Polling;
import network.superblock.embedded.StartFailedException;

/** Starts services and notices when one of them ends by itself. */
public final class ServiceRunner {

  // Many processes that start at once on a busy machine need minutes.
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
    awaitInStep(services);
  }

  /** Starts services, and waits only until they say that they are ready. */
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
      await(service, "ready", "/actuator/health/readiness");
    }
  }

  /** A sequencer that has not caught up with the publisher votes against every xT. */
  public void awaitInStep(List<ServiceSpec> services) {
    for (var service : services) {
      if (service.program() == Program.SEQUENCER_SERVICE) {
        await(service, "in step with the publisher", "/api/v1/sequencer");
      }
    }
  }

  /** Stops a service that was started; without effect on one that is stopped. */
  public void stop(ServiceSpec service) {
    var found = running.remove(service.label());
    if (found != null) {
      found.close();
    }
  }

  private void await(ServiceSpec service, String state, String path) {
    try (var rest = new RestClient(service.http())) {
      var reached = Polling.until(TIMEOUT, () -> failed.isDone() || problem(rest, path).isEmpty());
      if (failed.isDone()) {
        throw new StartFailedException(failed.join());
      }
      if (!reached) {
        throw new StartFailedException(
            "%s is not %s after %s: %s"
                .formatted(service, state, TIMEOUT, problem(rest, path).orElse("")));
      }
    }
  }

  private static Optional<String> problem(RestClient rest, String path) {
    try {
      var body = rest.get(path).required();
      return body.hasNonNull("outOfStep") ? Optional.of(body.toString()) : Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Reports the failure of something that the services need. */
  public void fail(String reason) {
    failed.complete(reason);
  }

  /** Completes with the reason when something ends that the network needs. */
  public CompletionStage<String> failed() {
    return failed.minimalCompletionStage();
  }
}
