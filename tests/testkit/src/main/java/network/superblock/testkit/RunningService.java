package network.superblock.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import network.superblock.api.network.HealthReport;
import network.superblock.client.SuperblockClient;
import org.awaitility.Awaitility;
import org.springframework.context.ApplicationContext;

/** A service under test as its users and operators see it over HTTP. */
public final class RunningService {

  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final SuperblockClient client;

  public RunningService(URI base) {
    this.client = new SuperblockClient(base).withTimeout(LIMIT);
  }

  /** Returns a handle to the service that listens on this loopback port. */
  public static RunningService on(String port) {
    return new RunningService(URI.create("http://127.0.0.1:" + port));
  }

  /** Returns a handle to the service that runs in this Spring context. */
  public static RunningService of(ApplicationContext service) {
    return on(service.getEnvironment().getRequiredProperty("local.server.port"));
  }

  public URI base() {
    return client.url();
  }

  /** Returns the typed API client. */
  public SuperblockClient client() {
    return client;
  }

  /** Returns an HTTP client for arbitrary requests and raw responses. */
  public RawHttp raw() {
    return new RawHttp(base());
  }

  /** Returns the service's meters in the text format of Prometheus. */
  public String prometheus() {
    return raw().get("/actuator/prometheus").text();
  }

  /** Returns a Prometheus metric's value, from its first series that contains {@code label}. */
  public OptionalDouble metric(String name, String label) {
    return prometheus()
        .lines()
        .filter(line -> line.startsWith(name + "{") && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findFirst();
  }

  /** Returns a health check, or a group of them such as {@code readiness}. */
  public HealthReport health(String name) {
    return client.actuator().health(name);
  }

  /** Waits until the service can serve its users. */
  public void awaitReady() {
    await("ready", this::isReady);
  }

  public boolean isReady() {
    return probe("readiness") == 200;
  }

  /** Waits until the service's health check reports the dependency as up. */
  public void awaitUp(String dependency) {
    await(dependency + " up", () -> stateOf(dependency).equals("UP"));
  }

  /**
   * Waits until the service reports each dependency as down, with a reason. Asserts that the
   * service is still live, and not ready if Postgres is down.
   */
  public void awaitDown(String... dependencies) {
    for (var dependency : dependencies) {
      await(dependency + " down", () -> stateOf(dependency).equals("DOWN"));
    }
    for (var dependency : dependencies) {
      assertThat(checkOf(dependency).orElseThrow().reason())
          .as(dependency)
          .isNotBlank()
          .doesNotContain("\tat ");
    }
    if (List.of(dependencies).contains("postgres")) {
      assertThat(probe("readiness")).as("readiness without Postgres").isEqualTo(503);
    }
    assertThat(probe("liveness")).as("liveness").isEqualTo(200);
  }

  /** Calls a health probe and returns only the HTTP status, which is all Kubernetes checks. */
  private int probe(String group) {
    return raw().get("/actuator/health/" + group).status();
  }

  private String stateOf(String dependency) {
    return checkOf(dependency).map(HealthReport::status).orElse("");
  }

  private Optional<HealthReport> checkOf(String dependency) {
    return Optional.ofNullable(health("dependencies").components().get(dependency));
  }

  private void await(String what, BooleanSupplier condition) {
    Awaitility.await()
        .atMost(LIMIT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .untilAsserted(() ->
            assertThat(condition.getAsBoolean())
                .as(() -> what + ": " + raw().get("/actuator/health").text())
                .isTrue());
  }
}
