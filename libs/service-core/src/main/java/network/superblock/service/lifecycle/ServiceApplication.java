package network.superblock.service.lifecycle;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.logging.LogbackMetrics;
import java.util.Map;
import network.superblock.service.failpoint.Failpoints;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * Starts a service, alone in its process or beside others in one JVM. Its settings are in {@code
 * <name>.yml} on the class path, so that services side by side do not read each other's.
 */
public final class ServiceApplication {

  private ServiceApplication() {}

  /** Runs a service in its own process, which exits when the service must stop. */
  public static ConfigurableApplicationContext run(Class<?> main, String name, String... args) {
    return application(main, name, true).run(args);
  }

  /**
   * Starts a service in a shared JVM; close the context to stop it.
   *
   * @param settings override those of the service's file
   */
  public static ConfigurableApplicationContext start(
      Class<?> main, String name, Map<String, ?> settings) {
    return start(main, name, settings, _ -> {});
  }

  /**
   * Starts a service in a shared JVM, with beans supplied by the caller.
   *
   * @param initializer registers beans, such as a clock, which replace the service's defaults
   */
  public static ConfigurableApplicationContext start(
      Class<?> main,
      String name,
      Map<String, ?> settings,
      ApplicationContextInitializer<GenericApplicationContext> initializer) {
    var args =
        settings.entrySet().stream()
            .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
            .toArray(String[]::new);
    ApplicationContextInitializer<GenericApplicationContext> sharedLog =
        context -> context.registerBean(LogbackMetrics.class, NoLogMetrics::new);
    return application(main, name, false).initializers(sharedLog, initializer).run(args);
  }

  /**
   * Disables log metrics, because services in one JVM share a log. Micrometer's counter would also
   * stay registered with Logback, and keep a stopped service in memory.
   */
  private static final class NoLogMetrics extends LogbackMetrics {
    @Override
    public void bindTo(MeterRegistry registry) {}
  }

  private static SpringApplicationBuilder application(Class<?> main, String name, boolean alone) {
    Failpoints.requireAllowed();
    return new SpringApplicationBuilder(main)
        .main(main)
        .web(WebApplicationType.REACTIVE)
        // Services that share a JVM get no shutdown hook each: one common hook stops them in order.
        .registerShutdownHook(alone)
        .properties("spring.config.name=" + name, "spring.application.name=" + name)
        .properties("superblock.own-process=" + alone);
  }
}
