package network.superblock.runtime.lifecycle;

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
 * Starts a service's activities in order once all its dependencies are open, and stops them in
 * reverse order. The service is ready when all have started.
 */
@Component("activitiesHealthIndicator")
public final class Activities implements SmartLifecycle, HealthIndicator {

  private static final Logger log = LoggerFactory.getLogger(Activities.class);

  private final List<Activity> activities;
  private final List<DependencyWatch> dependencies;
  private final ServiceStop serviceStop;
  private volatile boolean started;
  private volatile @Nullable Thread starter;

  Activities(
      List<Activity> activities, List<DependencyWatch> dependencies, ServiceStop serviceStop) {
    this.activities = activities;
    this.dependencies = dependencies;
    this.serviceStop = serviceStop;
  }

  @Override
  public void start() {
    starter = Thread.ofPlatform().daemon().name("activities").start(this::startAll);
  }

  @Override
  public void stop() {
    var thread = starter;
    starter = null;
    started = false;
    if (thread == null) return;
    Threads.stop(thread);
    for (var activity : activities.reversed()) {
      try {
        activity.stop();
      } catch (RuntimeException e) {
        log.warn("{} did not stop cleanly", activity.getClass().getSimpleName(), e);
      }
    }
  }

  @Override
  public boolean isRunning() {
    return starter != null;
  }

  @Override
  public int getPhase() {
    return Phases.ACTIVITIES;
  }

  @Override
  public Health health() {
    if (started) return Health.up().build();
    var missing = dependencies.stream().filter(each -> !each.isAvailable());
    var names = missing.map(DependencyWatch::name).collect(joining(", "));
    var reason = names.isEmpty() ? "starting" : "waiting for " + names;
    return Health.outOfService().withDetail("reason", reason).build();
  }

  private void startAll() {
    try {
      for (var dependency : dependencies) dependency.opened().toCompletableFuture().get();
      for (var activity : activities)
        BackOff.DEFAULT.retry(
            "starting " + activity.getClass().getSimpleName(),
            UnavailableException.class::isInstance,
            () -> {
              activity.start();
              return true;
            });
      started = true;
      if (!activities.isEmpty()) log.info("at work");
    } catch (InterruptedException _) {
      // The service was stopped first.
    } catch (Exception e) {
      serviceStop.because("The service could not start its work", e);
    }
  }
}
