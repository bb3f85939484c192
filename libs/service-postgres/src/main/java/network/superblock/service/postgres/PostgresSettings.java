package network.superblock.service.postgres;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import network.superblock.protocol.StoredFormat;
import network.superblock.service.settings.PostgresUrl;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Derives Spring's R2DBC and Flyway properties from these Postgres settings:
 *
 * <ul>
 *   <li>{@code superblock.postgres.url}: {@code postgresql://host:port/database}, with libpq's TLS
 *       parameters. A user and a password in it override the next two settings
 *   <li>{@code superblock.postgres.username} and {@code password}
 *   <li>{@code superblock.postgres.schema}: by default the application's name, with underscores
 *   <li>{@code superblock.postgres.migrations}: a folder on the class path, by default {@code
 *       migration/} and the application's name
 *   <li>{@code superblock.postgres.pool}: the maximum number of connections for the service's own
 *       work, 6 by default. The {@link ReadPool} has 4 more
 * </ul>
 *
 * <p>Spring's own properties take precedence if they are set.
 */
public final class PostgresSettings implements EnvironmentPostProcessor, Ordered {

  static final String URL = "superblock.postgres.url";

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    // Use the binder, because getProperty quotes a value that has an unresolvable placeholder.
    var text = Binder.get(environment).bind(URL, String.class);
    if (!text.isBound()) {
      return;
    }
    var url = PostgresUrl.parse(URL, text.get());
    url.parameter("sslrootcert").ifPresent(PostgresSettings::requireCaFile);
    var derived = derive(url, environment.getProperty("spring.application.name", "service"));
    environment.getPropertySources().addLast(new MapPropertySource("postgres", derived));
  }

  /** Makes Spring derive the Postgres settings last, after it has read the configuration files. */
  @Override
  public int getOrder() {
    return Ordered.LOWEST_PRECEDENCE;
  }

  private static void requireCaFile(String file) {
    if (!Files.isReadable(Path.of(file))) {
      throw new IllegalArgumentException(
          URL + ": cannot read " + file + ", which sslrootcert names");
    }
  }

  private static Map<String, Object> derive(PostgresUrl url, String service) {
    var schema = "${superblock.postgres.schema:" + service.replace('-', '_') + "}";
    var user = url.user().orElse("${superblock.postgres.username:postgres}");
    var password = url.password().orElse("${superblock.postgres.password:}");
    var derived = new LinkedHashMap<String, Object>();
    derived.put("spring.r2dbc.url", url.r2dbc());
    derived.put("spring.r2dbc.username", user);
    derived.put("spring.r2dbc.password", password);
    derived.put("spring.r2dbc.properties.schema", schema);
    derived.put("spring.r2dbc.properties.applicationName", service);
    derived.put("spring.r2dbc.properties.connectTimeout", "PT3S");
    // Use TLS if Postgres offers it, as libpq does, unless the URL sets its own SSL mode.
    if (url.parameter("sslmode").isEmpty() && url.parameter("ssl").isEmpty()) {
      derived.put("spring.r2dbc.properties.sslMode", "prefer");
    }
    derived.put("spring.r2dbc.pool.initial-size", "1");
    derived.put("spring.r2dbc.pool.max-size", "${superblock.postgres.pool:6}");
    derived.put("spring.r2dbc.pool.max-acquire-time", "5s");
    // Without timeouts, an unresponsive connection would block startup and hold Flyway's lock.
    derived.put(
        "spring.flyway.url",
        url.jdbc() + (url.jdbc().contains("?") ? "&" : "?") + "socketTimeout=20&connectTimeout=3");
    derived.put("spring.flyway.init-sqls", "SET idle_in_transaction_session_timeout = '20s'");
    derived.put("spring.flyway.user", user);
    derived.put("spring.flyway.password", password);
    derived.put("spring.flyway.default-schema", schema);
    derived.put("spring.flyway.schemas", schema);
    derived.put(
        "spring.flyway.locations",
        "classpath:${superblock.postgres.migrations:migration/" + service + "}");
    derived.put("spring.flyway.installed-by", StoredFormat.RELEASE);
    derived.put("spring.flyway.fail-on-missing-locations", "true");
    return derived;
  }
}
