package network.superblock.testkit;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.postgres.PostgresDatabase;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.service.lifecycle.ServiceApplication;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Collects the settings and beans of a service in a {@link TestNetwork}, and starts it. A later
 * setting or bean replaces an earlier one. Unless {@code superblock.l1.url} is set, the service
 * gets {@link TestNetwork#keyRing} in place of L1's registry.
 */
public final class ServiceBuilder {

  private static final String L1_URL = "superblock.l1.url";

  private final TestNetwork network;
  private final Class<?> main;
  private final String name;
  private final Map<String, Object> settings = new HashMap<>();
  private final Map<Class<?>, Consumer<GenericApplicationContext>> beans = new LinkedHashMap<>();

  ServiceBuilder(TestNetwork network, Class<?> main, String name, InstantSource clock) {
    this.network = network;
    this.main = main;
    this.name = name;
    withClock(clock);
  }

  public ServiceBuilder set(String setting, Object value) {
    settings.put(setting, value);
    return this;
  }

  public ServiceBuilder setAll(Map<String, ?> more) {
    settings.putAll(more);
    return this;
  }

  /** Registers a bean in the service, such as a stub for an L1 adapter. */
  public <T> ServiceBuilder withBean(Class<T> type, T bean) {
    beans.put(
        type, context -> context.registerBean("test" + type.getSimpleName(), type, () -> bean));
    return this;
  }

  /** Overrides the test network's clock for this service, for example to simulate skew. */
  public ServiceBuilder withClock(InstantSource clock) {
    return withBean(InstantSource.class, clock);
  }

  /** Connects the service to the network's database. */
  public ServiceBuilder withDatabase() {
    return withDatabase(network.database());
  }

  public ServiceBuilder withDatabase(PostgresDatabase database) {
    return set("superblock.postgres.url", database.url())
        .set("superblock.postgres.username", database.user())
        .set("superblock.postgres.password", database.password());
  }

  /** Connects the service to the test network's database through a TCP proxy. */
  public ServiceBuilder withDatabase(TcpProxy proxy) {
    var url = "postgresql://127.0.0.1:" + proxy.port() + "/" + network.database().name();
    return withDatabase().set("superblock.postgres.url", url);
  }

  /** Configures the service to read keys and rollups from a real L1 registry. */
  public ServiceBuilder withL1(TestL1 l1) {
    return set(L1_URL, l1.url())
        .set("superblock.l1.registry", l1.registry())
        .set("superblock.l1.poll", "1s");
  }

  /** Configures the service to read the L1 registry through a TCP proxy. */
  public ServiceBuilder withL1(TestL1 l1, TcpProxy proxy) {
    return withL1(l1).set(L1_URL, "http://127.0.0.1:" + proxy.port());
  }

  /** Returns the settings, for a test that starts the service in a process of its own. */
  public Map<String, Object> settings() {
    return Map.copyOf(settings);
  }

  /**
   * Starts the service in this JVM. It may not be ready yet: see {@link RunningService#of}. Close
   * the context to stop it; otherwise the network does. Call this again to restart the service.
   */
  public ConfigurableApplicationContext start() {
    return network.closing(ServiceApplication.start(main, name, settings, this::registerBeans));
  }

  /** Returns the configured service, unstarted, for Spring's test framework to run. */
  SpringApplication application() {
    var all = new HashMap<String, Object>();
    settings.forEach((setting, value) -> all.put(setting, value.toString()));
    all.put("spring.config.name", name);
    all.put("spring.application.name", name);
    var environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", all));
    var application = new SpringApplication();
    application.setEnvironment(environment);
    application.addInitializers(
        (ApplicationContextInitializer<GenericApplicationContext>) this::registerBeans);
    return application;
  }

  private void registerBeans(GenericApplicationContext context) {
    beans.values().forEach(registration -> registration.accept(context));
    if (!settings.containsKey(L1_URL) && !beans.containsKey(KeyRing.class)) {
      context.registerBean("testKeyRing", KeyRing.class, TestNetwork::keyRing);
    }
  }
}
