package network.superblock.service.lifecycle;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.ReactorResourceFactory;
import reactor.netty.resources.ConnectionProvider;

/** Starts a service's tasks once its dependencies are available, and stops them in order. */
@AutoConfiguration(
    beforeName = {
      "org.springframework.boot.reactor.netty.autoconfigure.NettyReactiveWebServerAutoConfiguration",
      "org.springframework.boot.http.client.autoconfigure.reactive.ReactiveHttpClientAutoConfiguration"
    })
@Import(ServiceTasks.class)
public class LifecycleAutoConfiguration {

  private static final Logger log = LoggerFactory.getLogger(ServiceStop.class);

  /**
   * Gives the service its own event loops and connections. Closing one service must not close the
   * connections of others in the same JVM.
   */
  @Bean
  ReactorResourceFactory reactorResourceFactory() {
    var resources = new ReactorResourceFactory();
    resources.setUseGlobalResources(false);
    // Evict idle HTTP connections early: after a failover, each dead one would fail a request.
    resources.setConnectionProviderSupplier(() ->
        ConnectionProvider.builder("webflux")
            .maxConnections(500)
            .maxIdleTime(Duration.ofSeconds(5))
            .build());
    // Stop Netty's event loops without a quiet period, because the HTTP server has already finished
    // its graceful shutdown by then.
    resources.setShutdownQuietPeriod(Duration.ZERO);
    return resources;
  }

  @Bean
  ServiceStop serviceStop(
      ConfigurableApplicationContext context,
      @Value("${superblock.own-process:false}") boolean ownProcess) {
    var stopped = new AtomicBoolean();
    Runnable stop =
        () -> {
          if (context.isActive()) {
            AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
          }
          var code = SpringApplication.exit(context, () -> 1);
          if (ownProcess) {
            System.exit(code);
          }
        };
    return (what, failure) -> {
      if (stopped.getAndSet(true)) {
        return;
      }
      log.error("{}: the service stops", what, failure);
      // Stop on a new thread, because closing the Spring context may wait for the calling thread.
      Thread.ofPlatform().name("service-stop").start(stop);
    };
  }
}
