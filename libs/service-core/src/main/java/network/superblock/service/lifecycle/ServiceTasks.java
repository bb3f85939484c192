package network.superblock.service.lifecycle;

import static java.util.stream.Collectors.joining;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/**
 * Starts a service's tasks in order once all its dependencies are available, and stops them in
 * reverse order. The service is ready when all tasks have started.
 */
// The bean name makes this health check appear as "activities" in the health endpoint.
@Component("activitiesHealthIndicator")
public final class ServiceTasks implements SmartLifecycle, HealthIndicator {

  private static final Logger log = LoggerFactory.getLogger(ServiceTasks.class);

  private final List<ServiceTask> tasks;
  private final List<DependencyMonitor> dependencies;
  private final ServiceStop serviceStop;
  private volatile boolean started;
  private volatile @Nullable Thread starter;

  ServiceTasks(
      List<ServiceTask> tasks, List<DependencyMonitor> dependencies, ServiceStop serviceStop) {
    this.tasks = tasks;
    this.dependencies = dependencies;
    this.serviceStop = serviceStop;
  }

  @Override
  public void start() {
    starter = Thread.ofPlatform().daemon().name("tasks").start(this::startAll);
  }

  @Override
  public void stop() {
    var thread = starter;
    starter = null;
    started = false;
    if (thread == null) {
      return;
    }
    Threads.stop(thread);
    for (var task : tasks.reversed()) {
      try {
        task.stop();
      } catch (RuntimeException e) {
        log.warn("{} did not stop cleanly", task.getClass().getSimpleName(), e);
      }
    }
  }

  @Override
  public boolean isRunning() {
    return starter != null;
  }

  @Override
  public int getPhase() {
    return Phases.SERVICE_TASKS;
  }

  @Override
  public Health health() {
    if (started) {
      return Health.up().build();
    }
    var missing = dependencies.stream().filter(each -> !each.isAvailable());
    var names = missing.map(DependencyMonitor::name).collect(joining(", "));
    var reason = names.isEmpty() ? "starting" : "waiting for " + names;
    return Health.outOfService().withDetail("reason", reason).build();
  }

  private void startAll() {
    try {
      for (var dependency : dependencies) {
        dependency.opened().toCompletableFuture().get();
      }
      for (var task : tasks) {
        BackOff.DEFAULT.retry(
            "starting " + task.getClass().getSimpleName(),
            UnavailableException.class::isInstance,
            () -> {
              task.start();
              return true;
            });
      }
      started = true;
      if (!tasks.isEmpty()) {
        log.info("at work");
      }
    } catch (InterruptedException _) {
      // The service was shut down during startup.
    } catch (Exception e) {
      serviceStop.because("The service could not start its work", e);
    }
  }
}
