package network.superblock.service.postgres;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Turns Spring Boot's database setup off for a service without a database, since services in one
 * JVM share a class path. Only Flyway uses JDBC, so no service gets a data source.
 */
public final class PostgresFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private static final List<String> JDBC = List.of("org.springframework.boot.jdbc.");
  private static final List<String> POSTGRES =
      List.of(
          "org.springframework.boot.r2dbc.",
          "org.springframework.boot.data.r2dbc.",
          "org.springframework.boot.flyway.");

  private boolean hasPostgres;

  @Override
  public void setEnvironment(Environment environment) {
    hasPostgres = environment.containsProperty(PostgresSettings.URL);
  }

  @Override
  public boolean[] match(
      @Nullable String[] autoConfigurations, AutoConfigurationMetadata metadata) {
    var matches = new boolean[autoConfigurations.length];
    for (var i = 0; i < matches.length; i++) {
      matches[i] = isWanted(autoConfigurations[i]);
    }
    return matches;
  }

  private boolean isWanted(@Nullable String autoConfiguration) {
    return autoConfiguration == null
        || (!startsWithAny(autoConfiguration, JDBC)
            && (hasPostgres || !startsWithAny(autoConfiguration, POSTGRES)));
  }

  private static boolean startsWithAny(String name, List<String> prefixes) {
    return prefixes.stream().anyMatch(name::startsWith);
  }
}
