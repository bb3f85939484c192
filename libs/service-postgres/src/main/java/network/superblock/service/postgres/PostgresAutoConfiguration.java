package network.superblock.service.postgres;

import static java.util.Objects.requireNonNull;

import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryOptions;
import io.r2dbc.spi.Option;
import network.superblock.service.lifecycle.DependencyMonitor;
import network.superblock.service.lifecycle.LifecycleAutoConfiguration;
import network.superblock.service.lifecycle.ServiceStop;
import org.flywaydb.core.Flyway;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.r2dbc.convert.R2dbcCustomConversions;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;

@AutoConfiguration(
    before = LifecycleAutoConfiguration.class,
    beforeName = {
      "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
      "org.springframework.boot.r2dbc.autoconfigure.R2dbcTransactionManagerAutoConfiguration",
      "org.springframework.boot.data.r2dbc.autoconfigure.DataR2dbcAutoConfiguration"
    })
@ConditionalOnProperty(PostgresSettings.URL)
@Import({TopicPositions.class, PooledSessions.class, ReadPoolFilter.class, FailedWrites.class})
public class PostgresAutoConfiguration {

  /**
   * Creates the pool, which reports each checkout to {@link PooledSessions}. Spring Boot's own pool
   * has no hooks for that.
   */
  @Bean(destroyMethod = "dispose")
  ConnectionPool connectionFactory(R2dbcProperties settings, PooledSessions sessions) {
    var options = ConnectionFactoryOptions.builder();
    settings.getProperties().forEach((name, value) -> options.option(Option.valueOf(name), value));
    options
        .option(ConnectionFactoryOptions.USER, requireNonNull(settings.getUsername()))
        .option(ConnectionFactoryOptions.PASSWORD, requireNonNull(settings.getPassword()))
        .from(ConnectionFactoryOptions.parse(requireNonNull(settings.getUrl())));
    var pool = settings.getPool();
    var timeout = requireNonNull(pool.getMaxAcquireTime());
    return new ServicePool(
        ConnectionPoolConfiguration.builder(PrimaryConnections.to(options.build()))
            .initialSize(pool.getInitialSize())
            .maxSize(pool.getMaxSize())
            .maxAcquireTime(timeout)
            .maxCreateConnectionTime(timeout)
            .postAllocate(sessions::lend)
            .preRelease(sessions::takeBack)
            .build(),
        new ReadPool(options.build(), sessions));
  }

  /** Defers migration until Postgres is reachable, so that a service can start without it. */
  @Bean
  FlywayMigrationStrategy migrateWhenReachable() {
    return _ -> {};
  }

  @Bean
  DependencyMonitor postgresHealthIndicator(
      Flyway flyway,
      ConnectionPool connections,
      PooledSessions sessions,
      FailedWrites writes,
      ServiceStop serviceStop) {
    return DependencyMonitor.of(new Postgres(flyway, connections, sessions, writes, serviceStop));
  }

  @Bean
  DatabaseClient databaseClient(ConnectionFactory connections, FailedWrites writes) {
    return DatabaseClient.builder().connectionFactory(connections).executeFunction(writes).build();
  }

  @Bean
  R2dbcTransactionManager transactionManager(ConnectionFactory connections) {
    return new PostgresTransactions(connections);
  }

  @Bean
  @ConditionalOnMissingBean
  R2dbcCustomConversions r2dbcCustomConversions() {
    return ProtocolConverters.conversions();
  }
}
